package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;

/**
 * Properties of a running cluster that are not stored in the CIB.
 *
 * @param links the number of networks between members; 0 if unknown
 * @param detectionMs the time to detect a node failure, in ms
 * @param fencingMs the duration of a fencing operation, in ms
 */
public record RuntimeFacts(int links, long detectionMs, long fencingMs) {
  /** Typical values, used when no running cluster can be queried. */
  public static final RuntimeFacts UNKNOWN = new RuntimeFacts(0, 2_000, 5_000);

  public RuntimeFacts {
    Require.nonNegative(links, "links");
    Require.nonNegative(detectionMs, "detectionMs");
    Require.nonNegative(fencingMs, "fencingMs");
  }

  /** Returns a copy with a measured fencing duration in ms; 0 keeps the current value. */
  public RuntimeFacts with(long recordedMs) {
    return recordedMs == 0 ? this : new RuntimeFacts(links, detectionMs, recordedMs);
  }
}
