package io.rulemaker.engine.port;

/** A real or virtual clock. Use a monotonic one for durations, and a wall clock for dates. */
@FunctionalInterface
public interface Clock {

  /** Now, in ms since the epoch. */
  long nowMs();

  /** Now, in whole seconds since the epoch, as the status section records it. */
  default long nowSeconds() {
    return Math.floorDiv(nowMs(), 1000L);
  }
}
