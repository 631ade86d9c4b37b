package io.rulemaker.scenarios.replay;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.ScenarioException;
import io.rulemaker.scenarios.invariant.ConvergedState;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Optional;

/**
 * What the scheduler sees at one moment of a scenario.
 *
 * @param cluster the leader's CIB and time
 * @param policies the policies that are active at that moment
 * @param configurationErrors see {@link ReplayResult#configurationErrors}
 */
public record ReplaySnapshot(
    ClusterSnapshot cluster, PolicySet policies, List<String> configurationErrors) {

  /**
   * Replays a scenario with the given policies until it has converged after a step.
   *
   * @param number the 1-based number of the step; 0 for the start of the cluster
   * @return empty if there is no such step, or the cluster does not converge
   * @throws ScenarioException if the scenario cannot be run, or a step is impossible
   */
  public static Optional<ReplaySnapshot> afterStep(
      Scenario scenario, PolicySet policies, int number) throws ScenarioException {
    return new Recorder(scenario, number, -1).run(policies);
  }

  /**
   * Replays a scenario with the given policies, and returns the input of a decision.
   *
   * @param number the 1-based number of the decision, as {@link ReplayPrinter} prints it
   * @return empty if there is no such decision
   * @throws ScenarioException if the scenario cannot be run, or a step is impossible
   */
  public static Optional<ReplaySnapshot> beforeDecision(
      Scenario scenario, PolicySet policies, int number) throws ScenarioException {
    return new Recorder(scenario, -1, number).run(policies);
  }

  /** Runs a replay until the end of the step that contains the requested moment. */
  private static final class Recorder implements ReplayListener, StepSource {
    private final Scenario scenario;
    private final int step;
    private final int decision;
    private int completedSteps;
    private VirtualCluster virtual;
    private ClusterSnapshot found;

    Recorder(Scenario scenario, int step, int decision) {
      this.scenario = scenario;
      this.step = step;
      this.decision = decision;
    }

    Optional<ReplaySnapshot> run(PolicySet policies) throws ScenarioException {
      ReplayResult result = Replay.run(scenario, policies, this, this);
      if (found == null || virtual == null) {
        return Optional.empty();
      }
      PolicySet active = virtual.scheduler(found.cib()).readConfiguration(found).policies;
      return Optional.of(new ReplaySnapshot(found, active, result.configurationErrors()));
    }

    @Override
    public void deciding(int number, ClusterSnapshot input) {
      if (number == decision) {
        found = new ClusterSnapshot(input.cib().copy(), input.now());
      }
    }

    @Override
    public Optional<Scenario.Step> next(ConvergedState state) {
      virtual = state.virtual();
      if (completedSteps == step) {
        found = new ClusterSnapshot(state.observed().cib, state.observed().now);
      }
      return found != null || completedSteps == scenario.steps().size()
          ? Optional.empty()
          : Optional.of(scenario.steps().get(completedSteps++));
    }
  }
}
