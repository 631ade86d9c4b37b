package io.rulemaker.scenarios.invariant;

import io.rulemaker.scenarios.Check;
import io.rulemaker.scenarios.Invariant;
import io.rulemaker.scenarios.Scenario.Step;
import io.rulemaker.scenarios.StepAction;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Watches a simulated cluster and reports the invariants that each step violates. */
public final class InvariantMonitor {
  private final List<Invariant> invariants;
  private final List<OscillationCheck> oscillations = new ArrayList<>();
  private final List<OutageCheck> outages = new ArrayList<>();
  private final List<DowntimeMeter> meters = new ArrayList<>();

  /**
   * Starts watching a cluster.
   *
   * @param intendedOutages receives, after each step, the services that policies keep down on
   *     purpose
   */
  public InvariantMonitor(
      List<Invariant> invariants, VirtualCluster cluster, Consumer<String> intendedOutages) {
    this.invariants = invariants;
    for (Invariant invariant : invariants) {
      if (invariant instanceof Invariant.NoOscillation each) {
        oscillations.add(new OscillationCheck(each, cluster.time()));
      } else if (invariant instanceof Invariant.NoNeedlessOutage each) {
        outages.add(new OutageCheck(each, intendedOutages));
      } else if (invariant instanceof Invariant.MaxDowntime each) {
        meters.add(new DowntimeMeter(each, cluster));
      }
    }
    oscillations.forEach(cluster::watch);
    outages.forEach(cluster::watch);
    meters.forEach(cluster::watch);
  }

  /** Must be called before the actions of a step are applied. */
  public void begin(Step step) {
    boolean waits = step.actions().stream().allMatch(StepAction.Wait.class::isInstance);
    oscillations.forEach(check -> check.begin(waits));
  }

  /** Must be called after each action, because a service can die without any cluster event. */
  public void actionApplied() {
    meters.forEach(DowntimeMeter::sample);
  }

  /** Returns and clears the detected oscillations. They can explain a failure to converge. */
  public List<Check> drainOscillations() {
    return oscillations.stream().flatMap(check -> check.drain().stream()).toList();
  }

  /** Returns the violations since the previous call, causes before their consequences. */
  public List<Check> check(ConvergedState state) {
    List<Check> violations = new ArrayList<>(drainOscillations());
    outages.forEach(check -> check.check(state).ifPresent(violations::add));
    PlacementChecks placement = new PlacementChecks(state);
    invariants.forEach(invariant -> placement.check(invariant).ifPresent(violations::add));
    meters.forEach(meter -> meter.check(state).ifPresent(violations::add));
    return violations;
  }
}
