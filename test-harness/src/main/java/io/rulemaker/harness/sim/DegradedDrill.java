package io.rulemaker.harness.sim;

import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.admin.NodeChanges;
import io.rulemaker.admin.analysis.Survival;
import io.rulemaker.admin.change.Change;
import io.rulemaker.analysis.survive.FailureReport;
import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.Reply;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedWitness;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Gives one member of a converged cluster a fault that is never repaired, and continues to operate
 * the cluster. Faults that end after a minute hide every defect that only makes the cluster wait
 * for a repair.
 */
final class DegradedDrill {
  private static final long TIMEOUT_MS = 300_000;

  private enum Fault {
    NONE,
    POWER_LOSS,
    READ_ONLY_DISK,
    FULL_DISK,
    WITNESS_DOWN
  }

  private enum Step {
    MAINTENANCE,
    REBOOT,
    EVACUATION,
    SINGLE_FAILURE
  }

  private final VirtualCluster cluster;
  private final SimulatedOperator operator;
  private final RandomFaults faults;
  private final RandomChoices random;
  private final SimulatedMachine faulty;
  private final List<SimulatedMachine> healthy;
  private final List<String> services;
  private boolean unwritable;

  /** Prepares the drill. The cluster must have at least two members. */
  DegradedDrill(
      VirtualCluster cluster,
      SimulatedOperator operator,
      RandomFaults faults,
      RandomChoices random) {
    this.cluster = cluster;
    this.operator = operator;
    this.faults = faults;
    this.random = random;
    this.healthy = new ArrayList<>(cluster.machines());
    this.faulty = healthy.remove(random.between(0, healthy.size() - 1));
    this.services = CibQueries.services(state().cib());
  }

  /** Runs the drill, and leaves the cluster degraded. */
  void run() {
    Fault fault =
        random.pick(
            random.percent(50)
                ? List.of(Fault.POWER_LOSS, Fault.READ_ONLY_DISK)
                : List.of(Fault.values()));
    faults.record("permanent fault of " + faulty.name() + ": " + fault);
    unwritable = fault == Fault.READ_ONLY_DISK || fault == Fault.FULL_DISK;
    switch (fault) {
      case NONE -> {}
      case POWER_LOSS -> faulty.setBroken(true);
      case READ_ONLY_DISK -> faulty.disk().setFailing(true);
      case FULL_DISK -> faulty.disk().setFull(true);
      case WITNESS_DOWN -> Optional.ofNullable(cluster.witness()).ifPresent(SimulatedWitness::stop);
    }
    awaitServices(fault.toString());
    // A policy can postpone the fencing, and a maintenance would delete the watchdog promise.
    for (int seconds = 0; seconds < 300 && awaitsWatchdogFencing(); seconds++) {
      cluster.pass(1_000);
    }
    for (Step step : Step.values()) {
      if (random.percent(step == Step.EVACUATION ? 30 : 65) && hasQuorum()) {
        faults.record(step.toString());
        switch (step) {
          case MAINTENANCE -> maintain();
          case REBOOT -> reboot();
          case EVACUATION -> evacuate();
          case SINGLE_FAILURE -> testSurvivalVerdict();
        }
        awaitServices(fault + " and " + step);
      }
    }
  }

  private boolean awaitsWatchdogFencing() {
    NodeRecord known = NodeRecords.of(healthy.get(0).disk().durable().cib()).get(faulty.name());
    return !faulty.isOn() && hasQuorum() && known.mayRun() && known.watchdog() != null;
  }

  private void maintain() {
    for (String value : List.of("true", "false")) {
      apply(ConfigurationChanges.setProperties(Map.of("maintenance-mode", value)));
      cluster.pass(10_000);
    }
  }

  private void reboot() {
    for (SimulatedMachine member : healthy) {
      member.powerOff("reboot");
      cluster.time().after(random.between(2_000, 8_000), () -> cluster.boot(member));
    }
    cluster.pass(30_000);
  }

  /**
   * Requires that the faulty member hands over its services, if the cluster accepts the request.
   */
  private void evacuate() {
    if (faulty.serves()
        && apply(NodeChanges.setTransientAttributes(faulty.name(), Map.of("standby", "true")))) {
      await(
          () ->
              !hasQuorum()
                  || services.stream()
                      .noneMatch(
                          each -> cluster.actualState().nodesOf(each).contains(faulty.name())),
          () -> faulty.name() + " is in standby, but keeps its services");
    }
  }

  /**
   * Analyzes the cluster as the node service does. If it survives any single failure, causes one.
   */
  private void testSurvivalVerdict() {
    SimulatedMachine leader = cluster.machine(state().leader());
    Element cib =
        leader.state().cib().copy().set("execution-date", Long.toString(leader.wallMs() / 1000));
    RuntimeFacts facts = new RuntimeFacts(2, cluster.lossDetectionMs(), 4_000, leader.quorum());
    leader.service().take(new MemberInput.Analyzed(new Reply.Findings(analyze(cib, facts))));
    cluster.pass(2_000);
    SimulatedMachine victim =
        healthy.contains(leader) && random.percent(50) ? leader : random.pick(healthy);
    if (cluster.machines().stream()
        .filter(SimulatedMachine::serves)
        .allMatch(DegradedDrill::promisesSurvival)) {
      faults.record("permanent power-loss " + victim.name());
      healthy.remove(victim);
      victim.setBroken(true);
      cluster.pass(30_000 + 3 * cluster.lossDetectionMs());
      await(
          () -> stoppedServices().isEmpty(),
          () ->
              "the status promised to survive any single failure, but the loss of %s stopped %s"
                  .formatted(victim.name(), stoppedServices()));
    }
  }

  private ResilienceSummary analyze(Element cib, RuntimeFacts facts) {
    try {
      return new FailureReport(
              cib, Long.parseLong(cib.get("execution-date")), cluster.policies(), facts)
          .summary();
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean promisesSurvival(SimulatedMachine member) {
    ResilienceSummary summary = Survival.summary(member.state());
    member.cluster().trace().log(member.name(), () -> "survives any single failure: " + summary);
    return summary != null && summary.verdict().answer().equals("yes");
  }

  /** Requires that all services run, unless the healthy members have no quorum. */
  private void awaitServices(String cause) {
    cluster.pass(5_000 + 3 * cluster.lossDetectionMs());
    await(
        () -> !hasQuorum() || stoppedServices().isEmpty(),
        () ->
            "the healthy members have quorum after %s, but do not start %s"
                .formatted(cause, stoppedServices()));
    // A change that cannot be stored keeps the leader busy, which is no violation.
    for (int seconds = 0; seconds < 60 && hasQuorum() && !state().settled(); seconds++) {
      cluster.pass(1_000);
    }
  }

  private List<String> stoppedServices() {
    return services.stream().filter(each -> cluster.actualState().nodesOf(each).isEmpty()).toList();
  }

  private boolean hasQuorum() {
    return !healthy.isEmpty()
        && !outvotesAllOthers()
        && healthy.stream().allMatch(SimulatedMachine::serves)
        && state().quorate()
        && state().leader() != null
        && cluster.machine(state().leader()).serves();
  }

  /** Returns whether the faulty member has a majority, so that no commit can omit its disk. */
  private boolean outvotesAllOthers() {
    QuorumOracle alone = new QuorumOracle(cluster, faulty.name()::equals);
    Element cib = faulty.disk().durable().cib();
    return unwritable && !alone.isTwoNode(cib) && alone.hasJointQuorum(cib);
  }

  private Reply.State state() {
    return healthy.get(0).state();
  }

  /** Returns whether the cluster has accepted a change. */
  private boolean apply(Change change) {
    return SimulatedConnection.apply(operator, healthy.get(0), change);
  }

  private void await(BooleanSupplier condition, Supplier<String> violation) {
    Deadline.await(cluster, TIMEOUT_MS, condition, violation);
  }
}
