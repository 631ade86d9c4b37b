package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Integers;

/** Compares dotted versions such as {@code 3.16.0}. */
final class Versions {
  private Versions() {}

  /** Compares segment by segment. A missing or non-numeric segment counts as 0. */
  static int compare(String a, String b) {
    String[] x = a.strip().split("\\.");
    String[] y = b.strip().split("\\.");
    for (int i = 0; i < Math.max(x.length, y.length); i++) {
      int order = Long.compare(segment(x, i), segment(y, i));
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  private static long segment(String[] version, int index) {
    return index < version.length ? Integers.parse(version[index]).orElse(0) : 0;
  }
}
