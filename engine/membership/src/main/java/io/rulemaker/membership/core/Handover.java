package io.rulemaker.membership.core;

import io.rulemaker.membership.Command.FenceNow;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The resignation of a leader that must be fenced. The next leader then sees the whole fencing, so
 * it neither repeats it nor waits for the loss detection time.
 */
public final class Handover {
  /** If this member leads again within this time, no other can, so it fences itself; in ms. */
  private static final long INTERVAL_MS = 10 * 60_000L;

  /** How long a client waits for the next leader, in ms. A later fencing would be a surprise. */
  private static final long REQUEST_TIMEOUT_MS = 60_000;

  /**
   * How long the leader stays, in ms. The clients that record incidents poll once a second, and
   * would otherwise miss the failure that causes the fencing.
   */
  public static final long DELAY_MS = 1_100;

  private long begunMs = Long.MIN_VALUE;
  private boolean due;
  private @Nullable FenceNow request;

  /**
   * Asks for a resignation after {@link #DELAY_MS}. Returns false if the last one was too recent.
   *
   * @param command the client's command, for the next leader; null if a decision needs the fencing
   */
  public boolean tryBegin(@Nullable FenceNow command, long nowMs) {
    if (!due && begunMs <= nowMs - INTERVAL_MS) {
      due = true;
      begunMs = nowMs;
    }
    if (due && command != null) {
      request = command;
    }
    return due;
  }

  /** Returns whether the leader must resign now. */
  public boolean isDue(long nowMs) {
    return due && nowMs >= begunMs + DELAY_MS;
  }

  /** Records that this member does not lead. */
  public void end() {
    due = false;
  }

  /** Returns, once, the command that the next leader must carry out. */
  public Optional<FenceNow> pollRequest(long nowMs) {
    if (due) {
      return Optional.empty();
    }
    Optional<FenceNow> polled = Optional.ofNullable(request);
    request = null;
    return polled.filter(command -> nowMs < begunMs + REQUEST_TIMEOUT_MS);
  }
}
