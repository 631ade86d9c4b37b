package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Durations;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The cluster-wide loss detection time: how long a node may be silent before the other nodes
 * consider it lost. A disturbance of up to {@link #toleratedMs} has no effect on resources. All
 * other timeouts of the member protocol are derived from it.
 *
 * @param ms the timeout in ms
 */
public record LossDetection(long ms) {
  /** The cluster property that sets the timeout. */
  public static final String PROPERTY = "loss-detection";

  public static final LossDetection DEFAULT = new LossDetection(7_000);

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
   * How long Kafka needs to replace a crashed broker, with its default settings: a session of 9 s,
   * which begins again if that broker was also the controller.
   */
  private static final long BROKER_FAILOVER_MS = 20_000;

  /** The shortest lease, in ms, unless the loss detection time is shorter still. */
  private static final long MIN_LEASE_MS = 1_000;

  /** The number of leases in a long loss detection time. */
  private static final int LEASES = 5;

  /** How long the slowest election of a healthy quorum lasts, in leases. */
  private static final int ELECTION_LEASES = 4;

  /**
   * Reads the timeout from the cluster properties.
   *
   * @param properties returns the value of a property, or null if it is not set
   * @return empty if the property is not set, is not a duration, or is out of range
   */
  public static Optional<LossDetection> configured(UnaryOperator<String> properties) {
    long ms = Durations.exactInterval(properties.apply(PROPERTY)).orElse(0);
    return isValid(ms) ? Optional.of(new LossDetection(ms)) : Optional.empty();
  }

  /** Returns the shortest timeout that tolerates a disturbance, or the longest if none does. */
  public static LossDetection tolerating(long disturbanceMs) {
    long ms = Math.max(MIN_MS, Math.min(MAX_MS, disturbanceMs));
    while (ms < MAX_MS && new LossDetection(ms).toleratedMs() < disturbanceMs) {
      ms++;
    }
    return new LossDetection(ms);
  }

  public static boolean isValid(long ms) {
    return ms >= MIN_MS && ms <= MAX_MS;
  }

  /**
   * Returns the longest disturbance that must not affect any resource, in ms: 1 s less than the
   * loss detection time, or 30% less if that is below 3 s. The rest is for heartbeats to resume.
   */
  public long toleratedMs() {
    return ms < 3_000 ? ms * 7 / 10 : ms - 1_000;
  }

  /**
   * Returns how long the response to a heartbeat lets a leader act, in ms. It is also the length of
   * a voting round. An expired lease only delays the leader's work, so it can be much shorter than
   * the loss detection time, which keeps elections and watchdog fencing fast.
   */
  public long leaseMs() {
    return Math.min(ms, Math.max(MIN_LEASE_MS, ms / LEASES));
  }

  /** Returns the interval between a leader's heartbeats, in ms. */
  public long heartbeatMs() {
    return leaseMs() / 3;
  }

  /**
   * Returns how long a leader and a follower wait for each other's messages while the bus reports
   * them as connected, in ms. It outlasts the bus's own timeout and the repair of its connections,
   * so it expires only if a service hangs.
   */
  public long responseTimeoutMs() {
    return ms + 2 * leaseMs();
  }

  /** Returns how long nodes may take to reconnect after an outage of the Kafka brokers, in ms. */
  public long reconnectMs() {
    return Math.max(MIN_RECONNECT_MS, 2 * ms);
  }

  /**
   * Returns how much longer the crash of one Kafka broker can block messages, once they have been
   * blocked for some time, in ms.
   */
  public static long remainingBrokerFailoverMs(long elapsedMs) {
    return Math.max(0, BROKER_FAILOVER_MS - elapsedMs);
  }

  /**
   * Returns how long a member that has lost the Kafka brokers waits before it applies
   * no-quorum-policy, in ms. By its start, they have been silent for the loss detection time and
   * one lease.
   */
  public long isolationGraceMs() {
    return Math.max(2 * ms, remainingBrokerFailoverMs(ms + leaseMs()));
  }

  /**
   * Returns how long a leader waits for a node that is present on Kafka but does not respond, in
   * ms. If that node is leading a minority, it applies no-quorum-policy before then.
   */
  public long unresponsiveGraceMs() {
    return Math.max(reconnectMs(), remainingBrokerFailoverMs(responseTimeoutMs()) + 3 * leaseMs());
  }

  /**
   * Returns how long a witness's vote remains valid, in ms. The period is two leases, to allow for
   * a distant witness.
   */
  public long witnessLeaseMs() {
    return 2 * leaseMs();
  }

  /**
   * Returns how long, in ms, a node with active resources keeps feeding its watchdog after it loses
   * contact with a quorate leader. This period and the two countdowns that follow it, before and
   * after the device is closed, are long enough to detect a hung leader and replace it.
   *
   * @param deviceMs the timeout of the watchdog device
   */
  public long selfFencingGraceMs(long deviceMs) {
    // The last heartbeat counts for one lease.
    long leaderlessMs = responseTimeoutMs() + (ELECTION_LEASES - 1) * leaseMs();
    // The node notices both the loss and the return of a leader up to one interval late.
    long electionMs = leaderlessMs + 2 * WATCHDOG_FEED_INTERVAL_MS;
    // A restart or the end of a pause helps only if the device does not expire first.
    long restartMs = Math.min(RESTART_MS, deviceMs - 1_000);
    long pauseMs = Math.min(ms, deviceMs);
    // A survivor must still be feeding when it replaces a dead leader, or a pause would reset it.
    long detectionMs = ms - leaseMs() + 2 * WATCHDOG_FEED_INTERVAL_MS;
    return Math.max(
        Math.max(restartMs, Math.max(pauseMs, detectionMs)),
        electionMs - (2 * deviceMs - WATCHDOG_CLOSE_MARGIN_MS));
  }

  /**
   * Returns how long after the last contact a member is guaranteed to have been reset, in ms.
   * "Watchdog timing" in {@code docs/design/protocol.md} derives each term.
   *
   * @param deviceMs the timeout of its watchdog device
   */
  public long watchdogResetMs(long deviceMs) {
    return 2 * leaseMs() + selfFencingGraceMs(deviceMs) + WATCHDOG_FEED_INTERVAL_MS + 2 * deviceMs;
  }

  /**
   * Returns the longest wait from the start of fencing, in ms. It needs no knowledge of the last
   * contact.
   *
   * @param deviceMs the timeout of the target's watchdog device
   * @param witnessPair whether the only voters are the leader, the target and a witness, so that no
   *     third member can keep the target in a quorum
   */
  public long watchdogWaitMs(long deviceMs, boolean witnessPair) {
    return (witnessPair ? 0 : 2 * leaseMs()) + watchdogResetMs(deviceMs);
  }

  /** Returns the timeout formatted as a property value, such as {@code 1s} or {@code 300ms}. */
  @Override
  public String toString() {
    return ms % 1000 == 0 ? ms / 1000 + "s" : ms + "ms";
  }
}
