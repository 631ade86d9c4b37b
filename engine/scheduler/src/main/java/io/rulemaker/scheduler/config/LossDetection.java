package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Durations;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The cluster-wide loss detection time: how long a node may be silent before the other nodes
 * consider it lost. Heartbeat, witness and watchdog timings are derived from it.
 *
 * @param ms the timeout in ms, which is also the duration of the leader's lease
 */
public record LossDetection(long ms) {
  /** The cluster property that sets the timeout. */
  public static final String PROPERTY = "loss-detection";

  public static final LossDetection DEFAULT = new LossDetection(1_000);

  /** The minimum timeout, in ms. With a shorter timeout, a busy host would be considered lost. */
  public static final long MIN_MS = 300;

  /** The maximum timeout, in ms. */
  public static final long MAX_MS = 600_000;

  /** The interval at which a node feeds its watchdog, in ms. */
  public static final long WATCHDOG_FEED_INTERVAL_MS = 100;

  /**
   * How long before its watchdog expires a node that has stopped feeding closes the device, in ms.
   * Closing restarts the countdown once.
   */
  public static final long WATCHDOG_CLOSE_MARGIN_MS = 400;

  /** The time that a crashed service needs to restart and feed its watchdog again, in ms. */
  private static final long RESTART_MS = 3_000;

  /** Covers Kafka's default time to replace a crashed broker, 9 s. */
  private static final long MIN_RECONNECT_MS = 10_000;

  /**
   * How long the slowest election lasts after a follower's lease has expired, as a multiple of the
   * loss detection time. Counted from the last heartbeat, one timeout earlier, it takes three
   * witness leases: one for the previous leader's vote to expire, and two for voting.
   */
  private static final int ELECTION_LEASES = 5;

  /**
   * Reads the timeout from the cluster properties.
   *
   * @param properties returns the value of a property, or null if it is not set
   * @return empty if the property is not set, is not a duration, or is out of range
   */
  public static Optional<LossDetection> configured(UnaryOperator<String> properties) {
    long ms = Durations.intervalMs(properties.apply(PROPERTY));
    return isValid(ms) ? Optional.of(new LossDetection(ms)) : Optional.empty();
  }

  public static boolean isValid(long ms) {
    return ms >= MIN_MS && ms <= MAX_MS;
  }

  /** Returns the interval between a leader's heartbeats, in ms. */
  public long heartbeatMs() {
    return ms / 3;
  }

  /** Returns how long nodes may take to reconnect after an outage of the Kafka brokers, in ms. */
  public long reconnectMs() {
    return Math.max(MIN_RECONNECT_MS, 2 * ms);
  }

  /**
   * Returns how long a witness's vote remains valid, in ms. The period is twice the loss detection
   * time to allow for a distant witness.
   */
  public long witnessLeaseMs() {
    return 2 * ms;
  }

  /**
   * Returns how long, in ms, a node with active resources keeps feeding its watchdog after it loses
   * contact with a quorate leader. This period and the two countdowns that follow it, before and
   * after the device is closed, are long enough for an election to finish.
   *
   * @param deviceMs the timeout of the watchdog device
   */
  public long selfFencingGraceMs(long deviceMs) {
    // The node notices both the loss and the return of a leader up to one interval late.
    long electionMs = ELECTION_LEASES * ms + 2 * WATCHDOG_FEED_INTERVAL_MS;
    // A restart helps only if the device does not expire first.
    long restartMs = Math.min(RESTART_MS, deviceMs - 1_000);
    return Math.max(restartMs, electionMs - (2 * deviceMs - WATCHDOG_CLOSE_MARGIN_MS));
  }

  /**
   * Returns how long to wait, in ms, from the start of fencing until the target's watchdog is
   * guaranteed to have reset it. "Watchdog timing" in {@code docs/design/protocol.md} derives each
   * term.
   *
   * @param deviceMs the timeout of the target's watchdog device
   * @param witnessPair whether the only voters are the leader, the target and a witness, so that no
   *     third member can keep the target in a quorum
   */
  public long watchdogWaitMs(long deviceMs, boolean witnessPair) {
    long leasesMs = (witnessPair ? 2 : 4) * ms;
    return leasesMs + selfFencingGraceMs(deviceMs) + WATCHDOG_FEED_INTERVAL_MS + 2 * deviceMs;
  }

  /** Returns the timeout formatted as a property value, such as {@code 1s} or {@code 300ms}. */
  @Override
  public String toString() {
    return ms % 1000 == 0 ? ms / 1000 + "s" : ms + "ms";
  }
}
