package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Integers;

/** Compares {@code crm_feature_set} versions such as {@code 3.16.0}. */
public final class FeatureSet {
  private FeatureSet() {}

  /**
   * Returns whether a version is lower than another. Missing segments count as 0, and a null
   * version as the lowest.
   */
  public static boolean below(String version, String other) {
    String[] a = (version == null ? "" : version).split("\\.");
    String[] b = other.split("\\.");
    for (int i = 0; i < Math.max(a.length, b.length); i++) {
      int order = Integer.compare(segment(a, i), segment(b, i));
      if (order != 0) {
        return order < 0;
      }
    }
    return false;
  }

  private static int segment(String[] segments, int index) {
    return index < segments.length ? Integers.parse(segments[index], 0) : 0;
  }
}
