package io.rulemaker.scheduler.config;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import java.util.function.UnaryOperator;

/**
 * The cluster properties that control watchdog fencing (L-32).
 *
 * @param properties returns the value of a cluster property, or null if it is not set
 */
public record WatchdogOptions(UnaryOperator<String> properties) {
  /** Returns the name of the property that enables watchdog fencing, as this cluster spells it. */
  public String property() {
    String current = "fencing-watchdog-timeout";
    return properties.apply(current) == null ? "stonith-watchdog-timeout" : current;
  }

  /** Returns whether the operator has enabled watchdog fencing. */
  public boolean isEnabled() {
    return Durations.timeout(value()).orElse(0) < 0 || minWaitMs() > 0;
  }

  /**
   * Returns whether nodes fence themselves, and may be assumed to do so. Maintenance mode suspends
   * this, because an isolated node could not stop its resources and would always be reset.
   */
  public boolean isActive() {
    return isEnabled() && !inMaintenance() && !noQuorumPolicyIs("ignore");
  }

  /** Returns whether the whole cluster is in maintenance mode. */
  public boolean inMaintenance() {
    return Booleans.isTrue(properties.apply("maintenance-mode"));
  }

  /** Returns the shortest wait for a watchdog that the operator allows, in ms; 0 for no limit. */
  public long minWaitMs() {
    return Durations.intervalMs(value());
  }

  String value() {
    return properties.apply(property());
  }

  boolean noQuorumPolicyIs(String policy) {
    return policy.equalsIgnoreCase(properties.apply("no-quorum-policy"));
  }
}
