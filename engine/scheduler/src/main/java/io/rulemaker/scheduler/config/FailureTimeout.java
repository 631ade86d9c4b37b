package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Durations;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The cluster-wide failure timeout: how long a node may be silent before the others consider it
 * lost. The timeouts that must be consistent with it are derived here.
 *
 * @param ms the timeout, which is also the lease of a leader
 */
public record FailureTimeout(long ms) {
  /** The cluster property that sets the timeout. */
  public static final String PROPERTY = "loss-detection";

  /** The timeout of a cluster that does not configure one. */
  public static final FailureTimeout DEFAULT = new FailureTimeout(1_000);

  /** The shortest timeout, in ms: below it a busy host would be considered lost. */
  public static final long MIN_MS = 300;

  /** The longest timeout, in ms. */
  public static final long MAX_MS = 600_000;

  /** The interval at which a node feeds its watchdog, in ms. */
  public static final long WATCHDOG_FEED_INTERVAL_MS = 1_000;

  /** The shortest time that a node without quorum gets to stop its resources, in ms. */
  private static final long MIN_GRACE_MS = 3_000;

  /**
   * How long a healthy member can be without a quorate leader, in leases. The slowest election
   * takes two rounds of one witness lease each, and a wait for the previous holder's witness lease.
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

  /** Returns how long the witness grants its vote, in ms. It allows for a distant witness. */
  public long witnessLeaseMs() {
    return 2 * ms;
  }

  /**
   * Returns how long a node that runs resources keeps feeding its watchdog without a quorate
   * leader, in ms. Together with the device timeout, this outlasts an election.
   *
   * @param deviceMs the timeout of the watchdog device
   */
  public long selfFencingGraceMs(long deviceMs) {
    return Math.max(MIN_GRACE_MS, ELECTION_LEASES * ms - deviceMs);
  }

  /**
   * Returns how long after the start of a fencing the target's watchdog has reset it, in ms.
   *
   * <p>A deposed leader can believe in its quorum for one lease, and the target can trust that
   * leader's last heartbeat for another. Until its reset the target can join another quorum, and
   * the fencing leader may not notice that for a third lease. The device timeout counts twice,
   * because a process that is paused or killed can feed the device once more just before it
   * expires.
   *
   * @param deviceMs the timeout of the target's watchdog device
   */
  public long watchdogWaitMs(long deviceMs) {
    return 3 * ms + selfFencingGraceMs(deviceMs) + WATCHDOG_FEED_INTERVAL_MS + 2 * deviceMs;
  }

  /** Returns the timeout as a property value. */
  @Override
  public String toString() {
    return ms % 1000 == 0 ? ms / 1000 + "s" : ms + "ms";
  }
}
