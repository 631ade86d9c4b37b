package io.rulemaker.controller.port;

/** A real or virtual clock. Use a monotonic clock for durations and a wall clock for dates. */
@FunctionalInterface
public interface Clock {

  /** Returns the current time in ms; for a wall clock, since the Unix epoch. */
  long nowMs();

  /** Returns the current time in whole seconds, as recorded in the status. */
  default long nowSeconds() {
    return Math.floorDiv(nowMs(), 1000L);
  }
}
