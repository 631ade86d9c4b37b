package io.rulemaker.harness.lab.compare;

import java.util.List;
import java.util.Locale;

/** A quantity that a benchmark run measures. The name of each constant ends with its unit. */
enum Metric {
  DOWNTIME_MS("downtime"),
  DETECTION_MS("detection"),
  ELECTION_MS("election"),
  DECISION_MS("decision"),
  FENCING_MS("fencing"),
  AGENTS_MS("agents"),
  OWN_TIME_MS("own time"),
  PAUSE_MS("tolerated pause"),
  BLACKOUT_MS("tolerated blackout"),
  RESOLUTION_MS("resolution"),
  RESTART_MS("restart"),
  START_MS("start all resources"),
  FIRST_CHANGE_MS("first change after an idle period"),
  CHANGE_MS("change one parameter"),
  DRAIN_MS("drain a node"),
  POWER_LOSS_MS("leader loses power"),
  IDLE_CPU_PPM("idle CPU per node"),
  IDLE_MEMORY_KIB("idle memory per node");

  /** The consecutive phases that add up to the downtime of a failover. */
  static final List<Metric> PHASES =
      List.of(DETECTION_MS, ELECTION_MS, DECISION_MS, FENCING_MS, AGENTS_MS);

  /** The longest disturbances that cause no failover. */
  static final List<Metric> TOLERANCES = List.of(PAUSE_MS, BLACKOUT_MS);

  /** The operations that are timed on a cluster with many resources. */
  static final List<Metric> OPERATIONS =
      List.of(START_MS, FIRST_CHANGE_MS, CHANGE_MS, DRAIN_MS, POWER_LOSS_MS);

  final String label;

  Metric(String label) {
    this.label = label;
  }

  /** Formats a value with its unit. */
  String format(long value) {
    return switch (this) {
      case IDLE_CPU_PPM -> String.format(Locale.ROOT, "%.1f%%", value / 10_000.0);
      case IDLE_MEMORY_KIB -> value / 1024 + " MiB";
      default -> value < 10_000 ? value + " ms" : String.format(Locale.ROOT, "%.1f s", value / 1e3);
    };
  }
}
