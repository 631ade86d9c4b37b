package io.rulemaker.engine.survive;

import java.util.Collections;
import java.util.Set;

/**
 * The result of simulating a failure.
 *
 * @param parts the affected parts of the cluster; see {@link IndependentParts}
 * @param gone the nodes that were lost, fenced or put in standby
 * @param needed the nodes that ran actions
 */
record SimulatedLoss(
    Loss loss, Forecast forecast, Set<String> parts, Set<String> gone, Set<String> needed) {

  /**
   * Merges in the result for the other side of a partition, where the lost nodes are still running.
   */
  SimulatedLoss beside(SimulatedLoss other) {
    return new SimulatedLoss(
        loss,
        forecast.withTwice(other.forecast.twice()),
        Loss.union(parts, other.parts),
        Loss.union(gone, other.gone),
        Loss.union(needed, other.needed));
  }

  /** Returns whether two simultaneous failures have the same effects as each has alone. */
  boolean isIndependentOf(SimulatedLoss other) {
    return Collections.disjoint(parts, other.parts)
        && Collections.disjoint(gone, other.needed)
        && Collections.disjoint(needed, other.gone)
        && (gone.isEmpty() || other.gone.isEmpty());
  }
}
