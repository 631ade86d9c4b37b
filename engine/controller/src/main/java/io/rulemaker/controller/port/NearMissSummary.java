package io.rulemaker.controller.port;

import java.util.Objects;

/**
 * The near misses of one node that the reporting service has seen since it started.
 *
 * @param last the most recent one
 * @param atMs when that one ended, in ms since the Unix epoch
 * @param count how many there were
 * @param localStalls how many of them coincided with a stall of the reporting service
 */
public record NearMissSummary(NearMiss last, long atMs, long count, long localStalls) {
  /** How long the status shows a near miss, in ms. */
  private static final long NOTICE_MS = 3_600_000;

  public NearMissSummary {
    Objects.requireNonNull(last, "last");
  }

  /** Returns whether the status should still show the most recent near miss. */
  public boolean isRecent(long nowMs) {
    return nowMs - atMs < NOTICE_MS;
  }

  /** Describes the most recent near miss for the log and the status. */
  public String describe() {
    String stall =
        last.localStallMs() > 0 ? "stalled for " + last.localStallMs() + " ms" : "did not stall";
    String verb = last.node().equals(PeerLink.BROKERS) ? "were" : "was";
    return "%s %s silent for %d ms (this host %s)"
        .formatted(last.node(), verb, last.silentMs(), stall);
  }
}
