package io.rulemaker.harness.sim;

import io.rulemaker.admin.Admin;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.harness.sim.ServiceModel.Service;
import io.rulemaker.harness.sim.ServiceModel.Type;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks that the agents receive the calls that the configuration and a dry run promise. Operations
 * are slow, so that changes, crashes and elections overlap them. A run is fully determined by its
 * seed.
 */
public final class PlanRun implements Watcher {
  /** Longer than it takes to detect a crash, or to boot a host; in ms. */
  private static final long QUIET_MS = 15_000;

  private static final long IDLE_TIMEOUT_MS = 900_000;

  private final RandomChoices random;
  private final ServiceModel model;
  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final CallChecker calls;
  private final CloneCallChecker clones;
  private final PreviewChecker preview = new PreviewChecker();
  private final List<Service> configured;
  private final List<String> history = new ArrayList<>();

  /** The instances that have started, and whose first monitor has yet to set their score. */
  private final Set<String> unscored = new HashSet<>();

  private boolean hasLostNode;
  private long lastCallMs;

  private PlanRun(long seed, Consumer<String> trace) {
    this.random = new RandomChoices(seed);
    this.model = ServiceModel.generate(random);
    this.configured = new ArrayList<>(model.services());
    var votes = new QuorumCounter.Settings(Set.copyOf(model.nodes()), false, false, false, null);
    this.cluster =
        new VirtualCluster(
            votes,
            PolicySet.builtIn(),
            model.toCib(),
            SimulationRun.START_MS,
            random.split(),
            trace);
    this.operator = new SimulatedOperator(cluster, random.split());
    this.calls = new CallChecker(cluster, model);
    this.clones = new CloneCallChecker(model);
  }

  /** Runs the simulation for one seed. {@code trace} receives each event; null disables tracing. */
  public static SimulationVerdict run(long seed, Consumer<String> trace) {
    PlanRun run = new PlanRun(seed, trace);
    return SimulationVerdict.of(seed, "faults --plans", run.cluster, run::simulate, run::summary);
  }

  private void simulate() {
    SafetyChecker.watch(cluster);
    List.of(calls, clones, preview, this).forEach(cluster::watch);
    RandomChoices durations = random.split();
    cluster.faultRates().setsScores = false;
    cluster.faultRates().extraMs = request -> extraMs(request, durations);
    cluster.all().forEach(cluster::boot);
    converge();
    if (model.bestNode() == null) { // No dry run knows the scores that agents are going to set.
      checkPreview();
    }
    for (int left = random.between(3, 8); left > 0; left--) {
      interfere();
      cluster.pass(random.skewedLow(0, 15_000));
    }
    converge();
  }

  private long extraMs(OperationRequest request, RandomChoices durations) {
    boolean slow =
        request.recurring()
            ? unscored.contains(request.node()) && request.resource().equals("db")
            : !request.is(Task.NOTIFY) && durations.percent(35);
    return slow ? durations.between(2_000, 15_000) : 0;
  }

  /** Sets the promotion score in the first monitor, as the agents of many databases do. */
  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    if (model.bestNode() == null || !request.resource().equals("db")) {
      return;
    }
    if (request.is(Task.START)) {
      unscored.add(node);
    } else if (request.is(Task.STOP)) {
      setScore(node, null);
    } else if (request.is(Task.MONITOR)
        && ExitCode.isHealthy(result.exitCode())
        && unscored.remove(node)) {
      setScore(node, node.equals(model.bestNode()) ? "1000" : "10");
    }
  }

  private void setScore(String node, String score) {
    cluster.machine(node).service().happened(new Event.AttributeChanged(node, "master-db", score));
  }

  private void converge() {
    awaitIdle();
    calls.checkRestarts();
    clones.checkNotifications();
  }

  private void checkPreview() {
    SimulatedMachine lost = random.percent(25) ? random.pick(cluster.machines()) : null;
    if (lost != null) {
      history.add(lost.name() + " is down");
      lost.setBroken(true);
      awaitIdle();
    } else if (random.percent(30)) {
      SimulatedConnection.apply(operator, member(), change());
      awaitIdle();
    }
    Change change = change();
    history.add("as previewed");
    var connection = new SimulatedConnection(operator, new StoredVersions(), member());
    ChangeResult result =
        new Admin(connection, OperatorSession.CALLER)
            .apply(change, OperatorSession.FORCED.withDryRun(true));
    List<String> lines = result.prediction() == null ? List.of() : result.prediction().actions();
    lines.forEach(line -> cluster.trace().log("operator", () -> "the dry run lists: " + line));
    preview.expect(lines);
    SimulatedConnection.apply(operator, member(), change);
    awaitIdle();
    preview.compare();
    if (lost != null) {
      lost.setBroken(false);
      cluster.boot(lost);
      converge();
    }
  }

  /** Waits until the agents have received no call for a time, and nothing is pending. */
  private void awaitIdle() {
    cluster.pass(QUIET_MS);
    Deadline.await(
        cluster,
        IDLE_TIMEOUT_MS,
        () -> cluster.time().nowMs() - lastCallMs >= QUIET_MS && member().state().settled(),
        () -> "the cluster did not become idle");
  }

  @Override
  public void called(String node, OperationRequest request) {
    lastCallMs = request.recurring() ? lastCallMs : cluster.time().nowMs();
    if (request.is(Task.NOTIFY)) {
      String task = request.meta().get("notify_operation");
      cluster
          .trace()
          .log(
              node,
              () ->
                  "notified: %s %s-%s on %s"
                      .formatted(
                          request.resource(),
                          request.meta().get("notify_type"),
                          task,
                          request.meta().get("notify_" + task + "_uname")));
    }
  }

  private void interfere() {
    int kind = random.between(0, 9);
    if (kind == 0) {
      history.add("refresh");
      operator.cleanUp(/* failuresOnly= */ false);
    } else if (kind == 1 && cluster.leader() != null) {
      history.add("election");
      cluster.leader().service().take(new MemberInput.DeciderUnavailable("simulated"));
    } else if (kind <= 3 && !hasLostNode) {
      hasLostNode = true;
      loseNode();
    } else {
      SimulatedConnection.apply(operator, member(), change());
    }
  }

  /** Crashes a host or has it fenced, preferably while a guest is leaving it. */
  private void loseNode() {
    Service service = random.pick(configured);
    List<String> hosts = List.copyOf(cluster.actualState().nodesOf(service.id()));
    String node = random.pick(hosts.isEmpty() ? model.nodes() : hosts);
    if (service.type() == Type.GUEST || random.percent(50)) {
      history.add(node + " crashes");
      cluster.crash(cluster.machine(node));
    } else {
      history.add("standby of " + node + ", where the stop of " + service.id() + " fails");
      cluster
          .actualState()
          .arm(
              new AgentFault(
                  service.id(), node, "stop", ExitCode.ERROR, false, "injected fault", 1));
      SimulatedConnection.apply(
          operator, member(), combine(List.of(edit -> edit.nodeAttribute(node, "standby", "on"))));
    }
  }

  /** Returns a change of the configuration with up to three edits. */
  private Change change() {
    return combine(Stream.generate(this::edit).limit(random.skewedLow(1, 3)).toList());
  }

  private static Change combine(List<SimulatedOperator.Change> edits) {
    return Change.edit(
        (edit, state) -> {
          for (SimulatedOperator.Change each : edits) {
            each.make(edit);
          }
          return "Changed the configuration";
        });
  }

  private SimulatedOperator.Change edit() {
    Service service = random.pick(configured);
    String id = service.id();
    String node = random.pick(model.nodes());
    int kind = random.between(0, 9);
    if (kind <= 2 && !service.type().isCloned()) {
      history.add("move " + id + " to " + node);
      return edit -> edit.move(id, node);
    } else if (kind == 3
        && !service.type().isCloned()
        && model.dependentsOf(service).isEmpty()
        && configured.size() > 1) {
      history.add("delete " + id);
      configured.remove(service);
      return edit -> edit.delete(id);
    } else if (kind == 4 || kind == 5) {
      String value = random.percent(60) ? "on" : "off";
      history.add(node + " standby=" + value);
      return edit -> edit.nodeAttribute(node, "standby", value);
    } else if (kind == 6) {
      String role = random.percent(60) ? "Stopped" : null;
      history.add(id + " target-role=" + role);
      return edit -> edit.meta(ServiceModel.nameOf(service), "target-role", role);
    }
    String version = Integer.toString(history.size() + 1);
    history.add(id + " version=" + version);
    return edit -> edit.parameter(id, "version", version);
  }

  private SimulatedMachine member() {
    return cluster.machines().stream().filter(SimulatedMachine::serves).findFirst().orElseThrow();
  }

  private String summary() {
    return "%d members, %d resources: %s"
        .formatted(model.nodes().size(), model.services().size(), String.join(", ", history));
  }
}
