package io.rulemaker.harness.sim;

import io.rulemaker.admin.change.Change;
import io.rulemaker.controller.Effect;
import io.rulemaker.simulator.FenceCall;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;

/**
 * Isolates or kills a member until it is fenced from its storage, and checks that it regains access
 * only after a reboot. Meanwhile, the operator may repair the fence device or restart the member's
 * service. Random faults rarely keep a fenced host running for long enough.
 */
final class StorageFencingDrill implements Watcher {
  private static final long FENCING_TIMEOUT_MS = 300_000;

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final RandomChoices random;
  private final SimulatedMachine target;

  /** Whether the target is fenced, and must stay so. */
  private boolean excluded;

  private boolean rebooted;
  private boolean confirmed;

  /** Whether the other members have lost the target. */
  private boolean lost;

  StorageFencingDrill(VirtualCluster cluster, SimulatedOperator operator, RandomChoices random) {
    this.cluster = cluster;
    this.operator = operator;
    this.random = random;
    this.target = random.pick(cluster.machines());
  }

  /** Returns whether the others keep their quorum, and wait for the fencing of any member. */
  static boolean appliesTo(RunOptions options) {
    return options.fencesStorage()
        && options.guaranteesExclusion()
        && !options.has(RunOption.VOTES);
  }

  /** Runs the drill on a cluster with at least three members. */
  void run() {
    cluster.watch(this);
    boolean needsRepair = random.percent(50);
    cluster.fencer().setBroken(target.name(), needsRepair);
    HostFault isolation = HostFault.inject(HostFault.Kind.ISOLATED, target, random);
    boolean crashes = random.percent(50);
    if (crashes) {
      target.kill(); // Its resources then keep running, whatever no-quorum-policy is.
    }
    cluster.pass(2 * cluster.lossDetectionMs() + random.between(1_000, 10_000));
    lost = true;
    if (needsRepair) {
      repairDevice();
    }
    excluded = new Deadline(cluster, FENCING_TIMEOUT_MS).runUntil(this::isFenced) && !rebooted;
    cluster.pass(10_000);
    if (crashes || random.percent(50)) {
      target.kill();
      // An instance that inherits no service is new to the cluster, and may be unfenced.
      excluded &= !RunQueries.servicesOn(cluster.actualState(), target.name()).isEmpty();
      target.start();
      cluster.pass(5_000);
    }
    lost = false;
    isolation.repair();
    cluster.pass(30_000 + 3 * cluster.lossDetectionMs());
  }

  /** A changed device makes the scheduler unfence all nodes. */
  private void repairDevice() {
    SimulatedMachine member =
        random.pick(cluster.machines().stream().filter(each -> each != target).toList());
    SimulatedConnection.apply(
        operator,
        member,
        Change.edit(
            (edit, state) -> {
              edit.parameter("fencing", "ip", "192.0.2.1");
              return "Repaired the fence device";
            }));
    cluster.fencer().setBroken(target.name(), false);
  }

  /** The cluster cannot know of a fencing before a slow device has confirmed it. */
  private boolean isFenced() {
    return !hasAccess() && (confirmed || !cluster.fencer().normalLatency().isSlow());
  }

  @Override
  public void deviceConfirmed(FenceCall call) {
    confirmed |= call.target().equals(target.name());
  }

  private boolean hasAccess() {
    return cluster.actualState().canWrite(target.name());
  }

  @Override
  public void fencing(SimulatedService fencer, Effect.FenceNode action) {
    if (lost
        && fencer.machine() != target
        && action.request().unfences()
        && action.request().target().equals(target.name())) {
      throw new InvariantViolation(fencer.instance() + " unfenced the lost node " + target.name());
    }
  }

  @Override
  public void poweredOff(String node) {
    rebooted |= node.equals(target.name());
  }

  @Override
  public void check() {
    if (excluded && !rebooted && hasAccess()) {
      throw new InvariantViolation(
          target.name() + " regained its storage after a fencing, although it was not rebooted");
    }
  }
}
