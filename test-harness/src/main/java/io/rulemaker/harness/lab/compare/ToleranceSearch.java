package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.scheduler.config.LossDetection;

/**
 * Finds the longest tolerated disturbance. A trial takes many seconds, so the search starts just
 * below the expected result, and proceeds in steps until the outcome changes.
 *
 * @param expectedMs the silence after which the product should consider a host lost
 */
record ToleranceSearch(long expectedMs) {
  /** Injects a disturbance. */
  interface Trial {
    boolean isTolerated(long durationMs) throws LabException;
  }

  /** Returns the resolution of the result, in ms. */
  long stepMs() {
    if (expectedMs >= 3_000) {
      return 500;
    }
    return expectedMs >= 1_000 ? 100 : 50;
  }

  /**
   * Returns the longest tolerated duration in ms; 0 if even one step is not tolerated.
   *
   * @param maxStartMs the upper limit of the first trial's duration
   */
  long longestMs(long maxStartMs, Trial trial) throws LabException {
    long ms =
        Math.min(maxStartMs, new LossDetection(expectedMs).toleratedMs()) / stepMs() * stepMs();
    if (!trial.isTolerated(ms)) {
      do {
        ms -= stepMs();
      } while (ms > 0 && !trial.isTolerated(ms));
      return ms;
    }
    while (trial.isTolerated(ms + stepMs())) {
      ms += stepMs();
      if (ms > 5 * expectedMs) {
        throw new LabException("a disturbance of " + ms + " ms still causes no failover");
      }
    }
    return ms;
  }
}
