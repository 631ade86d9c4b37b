package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Durations;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The cluster-wide failure timeout: how long a node may be silent before the other nodes consider
 * it lost. Heartbeat, witness and watchdog timings are derived from it.
 *
 * @param ms the timeout in ms, which is also the duration of the leader's lease
 */
public record FailureTimeout(long ms) {
  /** The cluster property that sets the timeout. */
  public static final String PROPERTY = "loss-detection";

  public static final FailureTimeout DEFAULT = new FailureTimeout(1_000);

  /** The minimum timeout, in ms. With a shorter timeout, a busy host would be considered lost. */
  public static final long MIN_MS = 300;

  /** The maximum timeout, in ms. */
  public static final long MAX_MS = 600_000;

  /** The interval at which a node feeds its watchdog, in ms. */
  public static final long WATCHDOG_FEED_INTERVAL_MS = 1_000;

  /** The lower bound of {@link #selfFencingGraceMs}, in ms. */
  private static final long MIN_GRACE_MS = 3_000;

  /**
   * The duration of the slowest election, as a multiple of the failure timeout. That election takes
   * three witness leases: one for the previous leader's lease to expire, and two for voting. Each
   * witness lease lasts two failure timeouts.
   */
  private static final int ELECTION_LEASES = 6;

  /**
   * Reads the timeout from the cluster properties.
   *
   * @param properties returns the value of a property, or null if it is not set
   * @return empty if the property is not set, is not a duration, or is out of range
   */
  public static Optional<FailureTimeout> configured(UnaryOperator<String> properties) {
    long ms = Durations.intervalMs(properties.apply(PROPERTY));
    return isValid(ms) ? Optional.of(new FailureTimeout(ms)) : Optional.empty();
  }

  public static boolean isValid(long ms) {
    return ms >= MIN_MS && ms <= MAX_MS;
  }

  /** Returns the interval between a leader's heartbeats, in ms. */
  public long heartbeatMs() {
    return ms / 3;
  }

  /**
   * Returns how long a witness's vote remains valid, in ms. The period is twice the failure timeout
   * to allow for a distant witness.
   */
  public long witnessLeaseMs() {
    return 2 * ms;
  }

  /**
   * Returns how long, in ms, a node with active resources keeps feeding its watchdog after it loses
   * contact with a quorate leader. This period plus the device timeout is long enough for an
   * election to finish.
   *
   * @param deviceMs the timeout of the watchdog device
   */
  public long selfFencingGraceMs(long deviceMs) {
    return Math.max(MIN_GRACE_MS, ELECTION_LEASES * ms - deviceMs);
  }

  /**
   * Returns how long to wait, in ms, from the start of fencing until the target's watchdog is
   * guaranteed to have reset it.
   *
   * <p>The wait includes one lease period for each of these delays:
   *
   * <ol>
   *   <li>A deposed leader can still assume that it has quorum.
   *   <li>The target can still trust that leader's last heartbeat.
   *   <li>The target can join another quorum before the fencing leader notices.
   * </ol>
   *
   * <p>The device timeout is added twice, because a process that is paused or killed can feed the
   * device once more just before the timeout expires.
   *
   * @param deviceMs the timeout of the target's watchdog device
   */
  public long watchdogWaitMs(long deviceMs) {
    return 3 * ms + selfFencingGraceMs(deviceMs) + WATCHDOG_FEED_INTERVAL_MS + 2 * deviceMs;
  }

  /** Returns the timeout formatted as a property value, such as {@code 1s} or {@code 300ms}. */
  @Override
  public String toString() {
    return ms % 1000 == 0 ? ms / 1000 + "s" : ms + "ms";
  }
}
