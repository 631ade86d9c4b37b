package io.rulemaker.harness.sim;

import io.rulemaker.admin.change.Change;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.AgentFault;
import io.rulemaker.simulator.FenceCall;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Lets one resource fail to start and stop on one member, which is therefore fenced repeatedly.
 * Other services must still recover from their own failures, and the resource must recover once its
 * fault has ended. No operator sends a command in the meantime.
 */
final class FailingResourceDrill implements Watcher {
  private static final String FAILING = "failing";

  /** A healthy service that prefers the same member as the failing resource. */
  private static final String NEIGHBOR = "neighbor";

  /** A healthy service that prefers another member. */
  private static final String BYSTANDER = "bystander";

  /** How often a cluster fences a node for the same failure. */
  private static final int FENCING_LIMIT = 3;

  private static final long TIMEOUT_MS = 300_000;

  /** How long after a failed stop the drill assumes that no fencing follows, in ms. */
  private static final long FENCING_WAIT_MS = 60_000;

  /** How long a member stays off after a fencing with the action {@code off}, in ms. */
  private static final long POWER_ON_DELAY_MS = 15_000;

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final ServiceTruth truth;
  private final RandomChoices random;
  private final SimulatedMachine target;
  private final SimulatedMachine other;
  private int fencings;
  private boolean stopFailedSinceBoot;
  private boolean ended;

  FailingResourceDrill(
      VirtualCluster cluster,
      SimulatedOperator operator,
      ServiceTruth truth,
      RandomChoices random) {
    this.cluster = cluster;
    this.operator = operator;
    this.truth = truth;
    this.random = random;
    this.target = random.pick(cluster.machines());
    this.other = random.pick(cluster.machines().stream().filter(each -> each != target).toList());
  }

  /** Returns whether any member can be powered off, and only the built-in policies recover. */
  static boolean appliesTo(RunOptions options) {
    return options.fencesPower()
        && options.guaranteesExclusion()
        && Stream.of(RunOption.VOTES, RunOption.POLICY).noneMatch(options::has);
  }

  /**
   * Runs the drill on a cluster with at least three members. In half of the drills, the member is
   * first lost and fenced several times, which must not count against the resource.
   */
  void run(Runnable awaitConvergence) {
    cluster.watch(this);
    add(BYSTANDER, other);
    awaitRunning(BYSTANDER, "after it was added");
    awaitConvergence.run();
    add(NEIGHBOR, target);
    awaitRunning(NEIGHBOR, "after it was added");
    for (int losses = random.percent(50) ? FENCING_LIMIT : 0; losses > 0; losses--) {
      awaitConvergence.run();
      loseTarget();
    }
    awaitConvergence.run();

    int earlierFencings = fencings;
    List<AgentFault> faults = List.of(fault("start"), fault("stop"));
    faults.forEach(cluster.actualState()::arm);
    add(FAILING, target);
    awaitEndOfFencings();
    String situation =
        "while %s fails on %s, which was fenced %d times for it and %d times as a lost node"
            .formatted(FAILING, target.name(), fencings - earlierFencings, earlierFencings);
    crashAndAwaitRecovery(BYSTANDER, situation);
    crashAndAwaitRecovery(NEIGHBOR, situation);

    faults.forEach(cluster.actualState()::disarm);
    awaitRunning(FAILING, "after its fault on " + target.name() + " had ended");
    ended = true;
  }

  private AgentFault fault(String task) {
    boolean hangs = random.percent(30);
    return new AgentFault(
        FAILING, target.name(), task, ExitCode.ERROR, hangs, "injected fault", -1);
  }

  private void loseTarget() {
    int before = fencings;
    Runnable allowBoot = target.keepOff();
    await(() -> fencings > before, "the lost node " + target.name() + " was not fenced");
    allowBoot.run();
    cluster.time().after(POWER_ON_DELAY_MS, () -> cluster.boot(target));
    await(target::serves, target.name() + " did not boot after its fencing");
  }

  /** Waits until a failed stop is not followed by a fencing, or the limit has been exceeded. */
  private void awaitEndOfFencings() {
    for (int round = 0; round <= FENCING_LIMIT; round++) {
      int before = fencings;
      await(
          () -> stopFailedSinceBoot || fencings > before,
          "%s was not started and stopped on its preferred node %s"
              .formatted(FAILING, target.name()));
      if (!new Deadline(cluster, FENCING_WAIT_MS).runUntil(() -> fencings > before)) {
        return;
      }
    }
  }

  private void crashAndAwaitRecovery(String service, String situation) {
    awaitRunning(service, situation);
    for (String node : cluster.actualState().nodesOf(service)) {
      cluster.trace().log(node, () -> service + " crashes");
      cluster.actualState().injectServiceFailure(service, node, ExitCode.NOT_RUNNING);
      truth.serviceFailed(node, service);
    }
    awaitRunning(service, situation);
  }

  private void awaitRunning(String service, String situation) {
    ActualState actual = cluster.actualState();
    await(
        () ->
            actual.nodesOf(service).stream()
                .anyMatch(node -> actual.service(node, service).healthy()),
        "a healthy quorum did not start %s without an operator %s".formatted(service, situation));
  }

  private void await(BooleanSupplier condition, String violation) {
    Deadline.await(cluster, TIMEOUT_MS, condition, () -> violation);
  }

  private void add(String service, SimulatedMachine preferred) {
    Change change =
        Change.edit(
            (edit, state) -> {
              Element primitive =
                  edit.result()
                      .getOrCreateChild("resources")
                      .add("primitive", service)
                      .set("class", "ocf")
                      .set("provider", "sim")
                      .set("type", "Dummy");
              primitive
                  .getOrCreateChild("operations")
                  .add("op", service + "-monitor")
                  .set("name", "monitor")
                  .set("interval", "10s");
              edit.move(service, preferred.name());
              return "Added " + service;
            });
    if (!SimulatedConnection.apply(operator, other, change)) {
      throw new InvariantViolation("a healthy cluster rejected the new resource " + service);
    }
  }

  @Override
  public void ended(String node, OperationRequest request, OperationResult result) {
    stopFailedSinceBoot |=
        request.resource().equals(FAILING)
            && request.is(Task.STOP)
            && result.exitCode() != ExitCode.OK;
  }

  @Override
  public void deviceConfirmed(FenceCall call) {
    if (call.target().equals(target.name())) {
      fencings++;
    }
  }

  /** A watchdog can complete a fencing after the device has timed out. */
  @Override
  public void stepped(String node, MemberInput input) {
    if (input instanceof MemberInput.LocalEvent local
        && local.event() instanceof Event.FencingFinished end
        && end.confirmsTargetDown()
        && end.result().byWatchdog()
        && end.request().target().equals(target.name())) {
      fencings++;
    }
  }

  @Override
  public void fenced(String node) {
    if (!ended && node.equals(target.name())) {
      stopFailedSinceBoot = false;
      cluster.time().after(POWER_ON_DELAY_MS, () -> cluster.boot(target));
    }
  }
}
