package io.rulemaker.membership.core;

import io.rulemaker.membership.MemberOutput;
import io.rulemaker.scheduler.config.LossDetection;

/**
 * The loss detection time that this node uses. A leader takes it from the committed configuration,
 * and every other node takes it from its leader's heartbeats, so that a partition always uses a
 * single value.
 */
public final class Lease {
  private final Outbox out;
  private LossDetection current;
  private LossDetection previous;
  private LossDetection promised;
  private long changedMs = Long.MIN_VALUE / 2;

  /** Creates a lease with the loss detection time that applies until this node has a leader. */
  public Lease(Outbox out, LossDetection initial) {
    this.out = out;
    this.current = initial;
    this.previous = initial;
    this.promised = initial;
  }

  /**
   * Returns the time from which the watchdog's grace period derives. It grows only with {@link
   * #confirm}, because a watchdog wait may have begun when this node last lost its standing.
   */
  public LossDetection promised() {
    return promised;
  }

  /** Records that this node has standing under the current loss detection time. */
  public void confirm() {
    promised = current;
  }

  public LossDetection timeout() {
    return current;
  }

  /**
   * Sets the loss detection time. If the value has changed, requests that the bus be reconfigured.
   */
  public void use(LossDetection timeout, long nowMs) {
    if (!timeout.equals(current)) {
      previous = current;
      current = timeout;
      changedMs = nowMs;
      promised = timeout.ms() < promised.ms() ? timeout : promised;
      out.add(new MemberOutput.SetLossDetection(timeout));
    }
  }

  /** Returns the monotonic time of the last timeout change, in ms. */
  public long changedMs() {
    return changedMs;
  }

  /**
   * Returns the interval between heartbeats, in ms. After the loss detection time is raised, the
   * shorter interval stays in use for twice the old timeout. Otherwise a follower that missed the
   * heartbeat with the new value would time out.
   */
  public long heartbeatMs(long nowMs) {
    boolean justRaised = previous.ms() < current.ms() && nowMs - changedMs < 2 * previous.ms();
    return (justRaised ? previous : current).heartbeatMs();
  }
}
