package io.rulemaker.scenarios;

import io.rulemaker.rules.PolicySource;
import io.rulemaker.simulator.Timing;
import java.time.Instant;
import java.util.List;

/**
 * A failure scenario.
 *
 * @param file the scenario's path, used in messages
 * @param cluster the inline CIB text, or null if the CIB is in a separate file
 * @param clusterName the path of the CIB file, or the location of the inline CIB
 * @param policies files or directories containing custom policies
 * @param inlinePolicies the custom policies that the scenario itself contains
 * @param nodes the nodes that are up at the start; empty for all configured nodes
 * @param quorum the quorum settings; null for the defaults of {@code cluster init}
 * @param start the time at which the replay begins; null for the default
 * @param timing the durations of operations, fencing and failure detection
 * @param invariants the conditions to check after the cluster has started and after each step
 */
public record Scenario(
    String file,
    String title,
    String cluster,
    String clusterName,
    List<String> policies,
    List<PolicySource> inlinePolicies,
    List<String> nodes,
    Quorum quorum,
    Instant start,
    Timing timing,
    List<Invariant> invariants,
    List<Step> steps) {

  /** Returns a copy with other invariants and steps. */
  public Scenario with(List<Invariant> otherInvariants, List<Step> otherSteps) {
    return new Scenario(
        file,
        title,
        cluster,
        clusterName,
        policies,
        inlinePolicies,
        nodes,
        quorum,
        start,
        timing,
        otherInvariants,
        otherSteps);
  }

  /** The quorum settings (specification chapter 10, L-33). */
  public record Quorum(
      boolean twoNode, boolean waitForAll, boolean autoTieBreaker, String tieBreaker) {}

  /**
   * A step of a scenario.
   *
   * @param line the step's line in the file
   * @param name the step's title; null if it has none
   * @param actions the actions, which happen simultaneously
   * @param expected the expectations to check once the cluster has converged
   */
  public record Step(int line, String name, List<StepAction> actions, List<Expectation> expected) {}
}
