package io.rulemaker.analysis.survive;

import io.rulemaker.controller.report.FailureForecast;
import java.util.Collections;
import java.util.Set;

/**
 * The result of simulating a failure.
 *
 * @param parts the affected parts of the cluster; see {@link IndependentParts}
 * @param gone the nodes that were lost, fenced or put in standby
 * @param needed the nodes that recovery depends on, because they ran actions other than stops
 */
record SimulatedFailure(
    FailureCase failure,
    FailureForecast forecast,
    Set<String> parts,
    Set<String> gone,
    Set<String> needed) {

  /**
   * Combines this result with the result for the other side of a network partition. On that side,
   * the nodes that appear lost from here are still running.
   */
  SimulatedFailure mergePartition(SimulatedFailure other) {
    return new SimulatedFailure(
        failure,
        forecast.withMultipleActive(other.forecast.multipleActive()),
        FailureCase.union(parts, other.parts),
        FailureCase.union(gone, other.gone),
        FailureCase.union(needed, other.needed));
  }

  /**
   * Returns whether two simultaneous failures do not interact, so that their separate forecasts can
   * be combined.
   */
  boolean isIndependentOf(SimulatedFailure other) {
    return Collections.disjoint(parts, other.parts)
        && Collections.disjoint(gone, other.needed)
        && Collections.disjoint(needed, other.gone)
        && (gone.isEmpty() || other.gone.isEmpty());
  }
}
