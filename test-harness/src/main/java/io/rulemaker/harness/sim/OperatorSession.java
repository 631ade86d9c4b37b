package io.rulemaker.harness.sim;

import static io.rulemaker.harness.sim.AdminOperations.BAN;
import static io.rulemaker.harness.sim.AdminOperations.CHANGE_CLONE;
import static io.rulemaker.harness.sim.AdminOperations.CHANGE_GROUP;
import static io.rulemaker.harness.sim.AdminOperations.CLEAN_UP;
import static io.rulemaker.harness.sim.AdminOperations.CLUSTER_MAINTENANCE;
import static io.rulemaker.harness.sim.AdminOperations.CONFIRM_DOWN;
import static io.rulemaker.harness.sim.AdminOperations.DELETE;
import static io.rulemaker.harness.sim.AdminOperations.DELETE_EXECUTOR;
import static io.rulemaker.harness.sim.AdminOperations.DELETE_NODE;
import static io.rulemaker.harness.sim.AdminOperations.DISABLE_PROBES;
import static io.rulemaker.harness.sim.AdminOperations.LEAVE;
import static io.rulemaker.harness.sim.AdminOperations.LIMIT_DISCOVERY;
import static io.rulemaker.harness.sim.AdminOperations.LIMIT_FENCING_ATTEMPTS;
import static io.rulemaker.harness.sim.AdminOperations.MOVE;
import static io.rulemaker.harness.sim.AdminOperations.NODE_MAINTENANCE;
import static io.rulemaker.harness.sim.AdminOperations.REFRESH;
import static io.rulemaker.harness.sim.AdminOperations.RENAME;
import static io.rulemaker.harness.sim.AdminOperations.RESOURCE_MAINTENANCE;
import static io.rulemaker.harness.sim.AdminOperations.RESTORE;
import static io.rulemaker.harness.sim.AdminOperations.RETYPE;
import static io.rulemaker.harness.sim.AdminOperations.SET_PARAMETER;
import static io.rulemaker.harness.sim.AdminOperations.SET_SHUTDOWN;
import static io.rulemaker.harness.sim.AdminOperations.TENTATIVE_CHANGE;
import static io.rulemaker.harness.sim.AdminOperations.UNMANAGE;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Caller;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Runs {@link AdminOperations} through the real admin API while faults are injected. The operations
 * come in procedures that concern one node and one of its services. Independent random commands
 * would rarely meet a node that is lost and cannot be fenced.
 */
final class OperatorSession {
  private static final int MAX_PROCEDURES = 5;
  static final Caller CALLER = new Caller("operator", Caller.Role.OPERATOR);

  /** The cluster must stay safe even if the operator overrides every warning. */
  static final ChangeOptions FORCED = ChangeOptions.DEFAULT.withForce(true);

  private static final ChangeOptions TENTATIVE =
      new ChangeOptions(/* dryRun= */ false, /* force= */ true, /* await= */ false, 600, 600_000);

  /** How long an unanswered command may still take effect, in ms; longer than any pause. */
  private static final long COMMAND_LIFETIME_MS = 60_000;

  /** Each operation, repeated according to its weight. */
  private static final List<AdminOperation> WEIGHTED =
      AdminOperations.all().stream()
          .flatMap(each -> Collections.nCopies(each.weight(), each).stream())
          .toList();

  /** The operations that remove evidence of where a resource runs. */
  private static final List<AdminOperation> ERASING =
      List.of(
          REFRESH,
          REFRESH,
          REFRESH,
          CLEAN_UP,
          CLEAN_UP,
          LIMIT_DISCOVERY,
          SET_SHUTDOWN,
          SET_SHUTDOWN,
          DELETE_NODE,
          DELETE_EXECUTOR,
          DELETE,
          RESTORE);

  private static final List<AdminOperation> RESTRUCTURING =
      List.of(CHANGE_CLONE, CHANGE_CLONE, CHANGE_CLONE, CHANGE_GROUP, RETYPE, RENAME);
  private static final List<AdminOperation> UNMANAGING =
      List.of(UNMANAGE, RESOURCE_MAINTENANCE, NODE_MAINTENANCE, CLUSTER_MAINTENANCE);

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final RandomFaults faults;
  private final RandomChoices random;
  private final StoredVersions versions = new StoredVersions();
  private final Set<String> accepted = new LinkedHashSet<>();
  private List<AdminOperation> routine = WEIGHTED;
  private long endMs;
  private SimulatedMachine machine;
  private String service;

  OperatorSession(
      VirtualCluster cluster,
      SimulatedOperator operator,
      RandomFaults faults,
      RandomChoices random) {
    this.cluster = cluster;
    this.operator = operator;
    this.faults = faults;
    this.random = random;
    cluster.watch(versions);
  }

  /** Limits random administration to the named operations and their predecessors, if any. */
  void focusOn(Set<String> names) {
    List<AdminOperation> wanted =
        WEIGHTED.stream()
            .filter(
                each ->
                    names.contains(each.name())
                        || (each.followUp() != null && names.contains(each.followUp().name())))
            .distinct()
            .toList();
    routine = wanted.isEmpty() ? WEIGHTED : wanted;
  }

  /** Returns the names of the operations that the cluster has accepted. */
  Set<String> accepted() {
    return accepted;
  }

  /**
   * Runs the simulation for a time in ms, or until the last operation has ended.
   *
   * @param beginWithIncident whether to begin with a lost node or a failed stop
   */
  void run(long durationMs, boolean beginWithIncident) {
    long beginMs = cluster.time().nowMs();
    endMs = beginMs + durationMs;
    if (beginWithIncident) {
      chooseTargets();
      runProcedure(random.between(0, 2));
    }
    long[] offsetsMs =
        LongStream.generate(() -> random.skewedLow(0, durationMs))
            .limit(random.between(0, MAX_PROCEDURES))
            .sorted()
            .toArray();
    for (long offsetMs : offsetsMs) {
      pause(beginMs + offsetMs - cluster.time().nowMs());
      if (!isOver()) {
        chooseTargets();
        runProcedure(random.between(0, 10));
      }
    }
    pause(durationMs);
  }

  /** Chooses a machine, preferably one that runs a service. */
  private void chooseTargets() {
    List<SimulatedMachine> busy =
        cluster.all().stream().filter(each -> !servicesOn(each).isEmpty()).toList();
    List<SimulatedMachine> candidates = busy.isEmpty() || random.percent(15) ? cluster.all() : busy;
    machine = random.pick(candidates);
    if (machine.votes()) {
      machine = random.pick(candidates); // A second draw favors executors, which are rarer.
    }
    service = servicesOn(machine).isEmpty() ? "p1" : random.pick(servicesOn(machine));
  }

  private List<String> servicesOn(SimulatedMachine host) {
    return cluster.actualState().servicesOn(host.name()).stream()
        .filter(name -> !name.equals("fencing"))
        .map(InstanceIds::stripInstanceNumber)
        .toList();
  }

  private void runProcedure(int number) {
    faults.record("operator procedure for " + service + " on " + machine.name());
    switch (number) {
      case 0, 1 -> handleLostNode();
      case 2 -> handleFailedStop();
      case 3, 4 -> stopServiceDuringMaintenance();
      case 5, 6 -> repeat(2, 3, RESTRUCTURING);
      default -> administer();
    }
  }

  /** Runs random operations, most of them with their follow-up. */
  private void administer() {
    for (int i = random.between(2, 6); i > 0; i--) {
      AdminOperation operation = random.pick(routine);
      if (perform(operation) && operation.followUp() != null && random.percent(75)) {
        pause(random.skewedLow(0, 4_000));
        perform(operation.followUp());
      }
    }
  }

  /** Loses a node, usually while fencing fails, and acts before and after the loss is detected. */
  private void handleLostNode() {
    prepareIncident();
    if (isOver()) {
      return;
    }
    faults.loseNode(machine, random.between(10_000, 40_000));
    if (random.percent(60)) {
      pause(random.between(1, 3) * cluster.lossDetectionMs());
    }
    react();
  }

  /** Moves a service that fails to stop, usually while fencing fails. */
  private void handleFailedStop() {
    prepareIncident();
    if (isOver()) {
      return;
    }
    cluster.trace().log(machine.name(), () -> "the next stop of " + service + " fails");
    cluster
        .actualState()
        .arm(new AgentFault(service, machine.name(), "stop", ExitCode.ERROR, false, "", 1));
    perform(random.pick(List.of(BAN, MOVE, LIMIT_DISCOVERY, LIMIT_DISCOVERY)));
    pause(random.between(0, 4_000));
    react();
  }

  private void stopServiceDuringMaintenance() {
    AdminOperation unmanage = random.pick(UNMANAGING);
    perform(unmanage);
    repeat(0, 2, List.of(SET_PARAMETER, SET_PARAMETER, RETYPE, REFRESH));
    pause(random.between(0, 8_000));
    perform(LEAVE);
    pause(random.between(0, 4_000));
    repeat(0, 2, ERASING);
    perform(unmanage.followUp());
    if (random.percent(30)) {
      confirmDown();
    }
  }

  private void prepareIncident() {
    for (AdminOperation operation :
        List.of(LIMIT_FENCING_ATTEMPTS, LIMIT_DISCOVERY, DISABLE_PROBES)) {
      if (random.percent(25)) {
        perform(operation);
      }
    }
    if (random.percent(75) && !isOver()) {
      faults.breakFenceDevice(machine, random.between(10_000, 60_000));
    }
  }

  /** Tries what an operator might try to get a blocked service running again. */
  private void react() {
    if (random.percent(60)) {
      for (AdminOperation operation : List.of(LIMIT_DISCOVERY, REFRESH, SET_SHUTDOWN, CLEAN_UP)) {
        if (random.percent(70)) {
          perform(operation);
          pause(random.skewedLow(0, 1_000));
        }
      }
    }
    repeat(1, 3, random.pick(List.of(ERASING, ERASING, RESTRUCTURING, WEIGHTED)));
    if (random.percent(30)) {
      confirmDown();
      repeat(0, 1, List.of(DELETE_NODE, DELETE_EXECUTOR));
    }
  }

  /** Powers off the machine, and keeps it off for as long as the confirmation may take effect. */
  private void confirmDown() {
    if (isOver()) {
      return;
    }
    SimulatedMachine target = machine;
    Runnable release = target.keepOff();
    cluster.confirmDown(target.name());
    long offMs = perform(CONFIRM_DOWN) ? random.between(2_000, 20_000) : COMMAND_LIFETIME_MS;
    cluster.time().after(offMs, release);
  }

  private void repeat(int min, int max, List<AdminOperation> operations) {
    for (int i = random.between(min, max); i > 0; i--) {
      perform(random.pick(operations));
      pause(random.skewedLow(0, 4_000));
    }
  }

  /** Runs an operation on a random member, and returns whether the cluster accepted it. */
  private boolean perform(AdminOperation operation) {
    List<SimulatedMachine> members =
        cluster.machines().stream().filter(OperatorSession::isUsable).toList();
    if (members.isEmpty() || isOver()) {
      return false;
    }
    // An operator usually avoids the host that has a problem, and hosts that do not respond.
    List<SimulatedMachine> preferred =
        members.stream().filter(each -> each != machine && each.service().responds()).toList();
    SimulatedMachine member =
        random.pick(preferred.isEmpty() || random.percent(10) ? members : preferred);
    SimulatedConnection connection = new SimulatedConnection(operator, versions, member);
    try {
      Change change = operation.factory().apply(targets(member));
      if (change != null) {
        log("runs " + operation.name() + " for " + service + " and " + machine.name());
        new Admin(connection, CALLER).apply(change, optionsFor(operation));
      }
    } catch (AdminException e) {
      log(operation.name() + " failed: " + e.getMessage());
    }
    if (connection.wasAccepted()) {
      accepted.add(operation.name());
    }
    return connection.wasAccepted();
  }

  private static ChangeOptions optionsFor(AdminOperation operation) {
    return operation.equals(TENTATIVE_CHANGE) ? TENTATIVE : FORCED;
  }

  private static boolean isUsable(SimulatedMachine member) {
    return member.serves()
        && member.disk().durable() != null
        && member.disk().durable().cib() != null;
  }

  private Targets targets(SimulatedMachine member) {
    Element cib = member.disk().durable().cib().copy();
    List<String> services = CibQueries.services(cib);
    if (!services.contains(service) && !services.isEmpty()) {
      service = random.pick(services);
    }
    return new Targets(cluster, random, cib, versions.names(member.name()), machine, service);
  }

  private void pause(long ms) {
    cluster.pass(Math.max(0, Math.min(ms, endMs - cluster.time().nowMs())));
  }

  private boolean isOver() {
    return cluster.time().nowMs() >= endMs;
  }

  private void log(String text) {
    cluster.trace().log("operator", () -> text);
  }
}
