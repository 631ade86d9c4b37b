package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * The cluster properties that control watchdog fencing (L-32).
 *
 * @param properties returns the value of a cluster property, or null if it is not set
 */
public record WatchdogOptions(UnaryOperator<String> properties) {
  /**
   * The transient node attribute that holds a member's watchdog timeout and loss detection time.
   */
  public static final String PROMISE_ATTRIBUTE = "watchdog-ms";

  /** The private node attribute that holds why watchdog fencing is unsafe on a member. */
  public static final String RISK_ATTRIBUTE = "rulemaker-watchdog-risk";

  /** The property that enables watchdog fencing. */
  public static final String PROPERTY = "stonith-watchdog-timeout";

  /** The property that makes every member arm its watchdog device, with this timeout. */
  public static final String DEVICE_PROPERTY = "watchdog-timeout";

  /** The range of device timeouts, for error messages. */
  public static final String DEVICE_RANGE = "a duration from 2s to 10min";

  /** Returns whether a device timeout, in ms, is within {@link #DEVICE_RANGE}. */
  public static boolean isValidDeviceTimeout(long ms) {
    return ms >= 2_000 && ms <= 600_000;
  }

  /**
   * Returns the timeout with which the members arm their devices, in ms. It is 0 if they must not
   * arm them, and empty if node.yaml decides.
   */
  public OptionalLong deviceTimeoutMs() {
    return Durations.interval(properties.apply(DEVICE_PROPERTY));
  }

  /** Returns whether the operator has enabled watchdog fencing. */
  public boolean isEnabled() {
    return Durations.timeout(value()).orElse(0) < 0 || minWaitMs() > 0;
  }

  /**
   * Returns whether watchdog fencing is in effect, so that a lost node can be assumed to reset
   * itself. Maintenance mode suspends watchdog fencing, because an isolated node could not stop its
   * resources and would always be reset.
   */
  public boolean isActive() {
    return isEnabled() && !inMaintenance() && !noQuorumPolicyIs("ignore");
  }

  public boolean inMaintenance() {
    return Booleans.isTrue(properties.apply("maintenance-mode"));
  }

  /**
   * Returns the configured minimum wait for a watchdog reset, in ms, or 0 if there is no minimum.
   */
  public long minWaitMs() {
    return Durations.intervalMs(value());
  }

  String value() {
    return properties.apply(PROPERTY);
  }

  boolean noQuorumPolicyIs(String policy) {
    return policy.equalsIgnoreCase(properties.apply("no-quorum-policy"));
  }
}
