package io.rulemaker.controller.report;

import io.rulemaker.cib.value.Require;
import io.rulemaker.controller.QuorumCounter.Settings;
import io.rulemaker.scheduler.config.LossDetection;
import org.jspecify.annotations.Nullable;

/**
 * Properties of a running cluster that are not stored in the CIB.
 *
 * @param links the number of networks between members; 0 if unknown
 * @param detectionMs the time to detect a node failure, in ms, unless the CIB sets it
 * @param fencingMs the duration of a fencing operation, in ms
 * @param quorum the quorum settings of this node's file, for a CIB that has none; null for the
 *     defaults of a new cluster
 */
public record RuntimeFacts(int links, long detectionMs, long fencingMs, @Nullable Settings quorum) {
  /** Typical values, used when no running cluster can be queried. */
  public static final RuntimeFacts UNKNOWN =
      new RuntimeFacts(0, LossDetection.DEFAULT.ms(), 5_000, null);

  public RuntimeFacts {
    Require.nonNegative(links, "links");
    Require.nonNegative(detectionMs, "detectionMs");
    Require.nonNegative(fencingMs, "fencingMs");
  }

  /** Returns a copy with a measured fencing duration in ms; 0 keeps the current value. */
  public RuntimeFacts with(long recordedMs) {
    return recordedMs == 0 ? this : new RuntimeFacts(links, detectionMs, recordedMs, quorum);
  }
}
