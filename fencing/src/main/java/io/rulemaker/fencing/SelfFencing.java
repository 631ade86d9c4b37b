package io.rulemaker.fencing;

import io.rulemaker.engine.member.Participant.Standing;

/**
 * Decides when a node feeds the watchdog that the cluster relies on for fencing (L-32): while a
 * quorate leader counts on that watchdog, and without such a leader while nothing runs on the node.
 * Not thread-safe.
 */
public final class SelfFencing {
  private long safeAtMs = Long.MIN_VALUE / 2;

  /**
   * Returns whether to feed the watchdog now. A service that starts while resources of an earlier
   * run are active needs a quorate leader first.
   *
   * @param idle whether nothing runs here that another node could start
   */
  public boolean feeds(long nowMs, Standing standing, boolean idle, long graceMs) {
    if (standing == Standing.COUNTED_ON || (standing == Standing.ALONE && idle)) {
      safeAtMs = nowMs;
    }
    return nowMs - safeAtMs <= graceMs;
  }
}
