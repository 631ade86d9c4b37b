package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.compare.FailoverCase.Fencing;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Splits the downtime of a failover into phases. A phase is unknown if a boundary is not logged.
 */
record FailoverPhases(FailoverCase failover, Messages messages, FailoverLog log) {
  /**
   * The log messages of a product, as regular expressions.
   *
   * @param detected a host has noticed the failure
   * @param regrouped the remaining hosts have a new membership, if the leader is among them
   * @param elected the remaining hosts have elected a new leader
   * @param decided the leader has decided on actions, which starts the wait for a watchdog
   */
  record Messages(String detected, String regrouped, String elected, String decided) {}

  static final Messages RULEMAKER =
      new Messages(
          "Connected members: |reports that it is off|Current leader: \\(none\\)",
          "Connected members: |reports that it is off",
          "Current leader: \\w",
          "Decision \\d+: [1-9]\\d* action");

  static final Messages PACEMAKER =
      new Messages(
          "A processor failed",
          "A new membership",
          "S_ELECTION -> S_INTEGRATION",
          "Calculated transition");

  private static final String FENCE_AGENT = "^agent call: fence_lab (list|status|off)";
  private static final String RESOURCE_AGENT = "^agent call: vip start";

  /** Returns the duration of each known phase, and the product's own time. */
  Map<Metric, Long> split(long downtimeMs) {
    Optional<Long> detected = log.first(messages.detected(), 0);
    long sinceMs = detected.orElse(0L);
    Optional<Long> elected =
        log.first(failover.onLeader ? messages.elected() : messages.regrouped(), sinceMs);
    Optional<Long> started = log.first(RESOURCE_AGENT, sinceMs);
    Optional<Long> acted =
        switch (failover.fencing) {
          case NONE -> started;
          case DEVICE, IPMI -> log.first(FENCE_AGENT, elected.orElse(sinceMs));
          case WATCHDOG -> log.first(messages.decided(), elected.orElse(sinceMs));
        };
    Map<Metric, Long> phases = new EnumMap<>(Metric.class);
    detected.ifPresent(ms -> phases.put(Metric.DETECTION_MS, ms));
    between(detected, elected).ifPresent(ms -> phases.put(Metric.ELECTION_MS, ms));
    between(elected, acted).ifPresent(ms -> phases.put(Metric.DECISION_MS, ms));
    if (failover.fencing != Fencing.NONE) {
      between(acted, started).ifPresent(ms -> phases.put(Metric.FENCING_MS, ms));
    }
    started.ifPresent(ms -> phases.put(Metric.AGENTS_MS, downtimeMs - ms));
    between(detected, acted).ifPresent(ms -> phases.put(Metric.OWN_TIME_MS, ms));
    return phases;
  }

  private static Optional<Long> between(Optional<Long> from, Optional<Long> to) {
    return from.flatMap(start -> to.map(end -> end - start)).filter(ms -> ms >= 0);
  }
}
