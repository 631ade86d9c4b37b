package io.rulemaker.analysis.survive;

/** How much a {@link FailureReport} simulates. */
public enum Search {
  /**
   * Simulates {@link EquivalentFailures} once. In a large cluster, the forecast for a resource
   * failure may omit unrelated services that move only to balance the load.
   */
  FAST,

  /** Simulates each failure, with all resources that can move. */
  EXHAUSTIVE
}
