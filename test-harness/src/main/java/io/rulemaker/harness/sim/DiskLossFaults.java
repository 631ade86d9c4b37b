package io.rulemaker.harness.sim;

import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;

/**
 * Wipes the disk of one member, or restores it from a backup, while other faults are active. All
 * other disks stay intact, so no acknowledged change may be lost.
 */
final class DiskLossFaults {
  /** How long to wait for the cluster to converge before requesting disaster recovery, in ms. */
  private static final long RECOVER_AFTER_MS = 100_000;

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final SafetyChecker safety;
  private final RandomFaults faults;
  private final RandomChoices random;
  private SimulatedMachine victim;
  private MemberDocument backup;

  private boolean diskWasLost;

  private long untilMs;

  DiskLossFaults(
      VirtualCluster cluster,
      SimulatedOperator operator,
      SafetyChecker safety,
      RandomFaults faults,
      RandomChoices random) {
    this.cluster = cluster;
    this.operator = operator;
    this.safety = safety;
    this.faults = faults;
    this.random = random;
  }

  /** In half of the runs, takes a backup and schedules disk losses within {@code withinMs}. */
  void plan(long withinMs) {
    if (cluster.machines().size() < 2 || !random.percent(50)) {
      return;
    }
    untilMs = cluster.time().nowMs() + withinMs;
    victim = random.pick(cluster.machines());
    backup = random.pick(cluster.machines()).disk().durable();
    for (int i = random.between(1, 2); i > 0; i--) {
      later(
          random.between(0, (int) withinMs),
          random.percent(40) ? this::wipeDisk : this::wipeDiskAfterChange);
    }
  }

  /**
   * Powers off one member, submits a change, and then wipes the disk of another member (the
   * victim). Both members now lack the change, and they restart before all others.
   */
  private void wipeDiskAfterChange() {
    List<SimulatedMachine> others = others();
    SimulatedMachine outdated = random.pick(others);
    faults.record("power-loss " + outdated.name() + " before a disk loss");
    outdated.powerOff("power loss");
    Runnable restart = () -> later(1_000, () -> restartWithWipedDisk(others, outdated));
    later(random.between(0, 4_000), () -> operator.submitMarkerChange(restart));
  }

  private void restartWithWipedDisk(List<SimulatedMachine> others, SimulatedMachine outdated) {
    others.forEach(member -> member.powerOff("power loss"));
    wipeDisk();
    cluster.boot(outdated);
    for (SimulatedMachine member : others) {
      later(random.between(15_000, 45_000), () -> cluster.boot(member));
    }
  }

  private void wipeDisk() {
    victim.powerOff("its disk fails");
    // Wipe the disk only if another member's configuration is at least as recent. With two members
    // or lowered expected votes, a committed change may exist on one disk only.
    if (others().stream().anyMatch(this::hasVictimsChanges)) {
      boolean wipe = random.percent(50);
      faults.record((wipe ? "wiped-disk " : "restored-disk ") + victim.name());
      victim.disk().replace(wipe ? null : backup.restored());
      diskWasLost = true;
      safety.handleDiskLoss(victim.name(), highestPromiseOfOthers());
    }
    later(random.skewedLow(500, 20_000), () -> cluster.boot(victim));
  }

  private boolean hasVictimsChanges(SimulatedMachine other) {
    MemberDocument own = victim.disk().durable();
    return own == null
        || ConfigurationVersion.of(other.disk().durable()).compareTo(ConfigurationVersion.of(own))
            >= 0;
  }

  private long highestPromiseOfOthers() {
    return others().stream().mapToLong(each -> each.disk().durable().promised()).max().orElse(0);
  }

  private List<SimulatedMachine> others() {
    return cluster.machines().stream().filter(member -> member != victim).toList();
  }

  /**
   * Requests disaster recovery if the cluster is stuck long after a disk loss. Does nothing in
   * clusters of three or more members with fixed, equal votes, which must recover unaided.
   */
  void recoverIfStuck() {
    boolean fixedMajority =
        cluster.machines().size() >= 3
            && RunQueries.hasEqualVotes(cluster)
            && cluster.quorum().lastManStandingMs() == 0
            && !cluster.quorum().allowDownscale();
    if (diskWasLost
        && !fixedMajority
        && cluster.time().nowMs() > untilMs + RECOVER_AFTER_MS
        && cluster.machines().stream().allMatch(SimulatedMachine::serves)) {
      cluster
          .machines()
          .forEach(member -> member.service().ask(new Command.Recover(List.of()), reply -> {}));
    }
  }

  /** Schedules a step, unless it would run after the end of the fault period. */
  private void later(long delayMs, Runnable step) {
    if (cluster.time().nowMs() + delayMs < untilMs) {
      cluster.time().after(delayMs, step);
    }
  }
}
