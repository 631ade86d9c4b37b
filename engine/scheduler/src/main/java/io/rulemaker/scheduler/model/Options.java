package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.HealthScores;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/**
 * The validated cluster options, with defaults applied (CF-25). For the effective no-quorum policy,
 * see {@link Cluster#noQuorumPolicy}.
 */
public final class Options {
  /** The default and the maximum of {@link #eventHistoryMax}. */
  public static final int MAX_EARLIER_EVENTS = 1_000;

  public static final Options DEFAULT = new Options(Map.of(), (problem, remedy) -> {});

  /** All configured properties, by name as written and, for an alias, by their main name. */
  public final Map<String, String> texts;

  /** The configured {@code no-quorum-policy}, in lower case. */
  public final String noQuorumPolicy;

  public final boolean symmetric;
  public final boolean maintenanceMode;
  public final boolean stopAllResources;
  public final boolean startFailureIsFatal;
  public final boolean startupProbes;
  public final boolean stopRemovedResources;
  public final boolean cancelRemovedActions;
  public final boolean fencingEnabled;
  public final String fencingAction;

  /** The fencing timeout as configured; it is copied to the graph unchanged. */
  public final String fencingTimeout;

  public final boolean haveWatchdog;
  public final boolean concurrentFencing;

  /** Whether unseen nodes are fenced at startup; always false if fencing is disabled. */
  public final boolean startupFencing;

  public final long priorityFencingDelayMs;
  public final boolean fenceRemoteWithoutQuorum;
  public final long nodePendingTimeoutMs;
  public final boolean shutdownLock;
  public final long shutdownLockLimitMs;
  public final Placement placementStrategy;

  /** One of {@code none migrate-on-red only-green progressive custom}. */
  public final String healthStrategy;

  public final int healthBase;

  /** The scores of the words {@code red}, {@code yellow} and {@code green} (CF-27). */
  public final HealthScores healthColours;

  /** The {@code cluster-delay} as configured; it is copied to the graph unchanged. */
  public final String clusterDelay;

  public final String batchLimit;
  public final int migrationLimit;

  /** How many events of each type are kept besides the latest one of each resource and node. */
  public final int eventHistoryMax;

  /** The cluster name; null if it is not set. */
  public final String clusterName;

  /**
   * Parses the options. An invalid value is replaced by its default.
   *
   * @param texts the configured values, by name
   * @param problems receives the name of each invalid option and the remedy
   */
  public Options(Map<String, String> texts, BiConsumer<String, String> problems) {
    this.texts = texts;
    OptionValues given = new OptionValues(texts, problems);
    fencingEnabled = given.flag("stonith-enabled", true);
    fencingAction = given.exactWord("stonith-action", List.of("reboot", "off"));
    fencingTimeout = given.duration("stonith-timeout", "60s");
    haveWatchdog = given.flag("have-watchdog", false);
    concurrentFencing = given.flag("concurrent-fencing", true);
    startupFencing = fencingEnabled && given.flag("startup-fencing", true);
    priorityFencingDelayMs = given.durationMs("priority-fencing-delay");
    fenceRemoteWithoutQuorum = given.flag("fence-remote-without-quorum", false);
    symmetric = given.flag("symmetric-cluster", true);
    maintenanceMode = given.flag("maintenance-mode", false);
    stopAllResources = given.flag("stop-all-resources", false);
    startFailureIsFatal = given.flag("start-failure-is-fatal", true);
    startupProbes = given.flag("enable-startup-probes", true);
    stopRemovedResources = given.flag("stop-orphan-resources", true);
    cancelRemovedActions = given.flag("stop-orphan-actions", true);
    nodePendingTimeoutMs = given.durationMs("node-pending-timeout");
    shutdownLock = given.flag("shutdown-lock", false);
    shutdownLockLimitMs = given.durationMs("shutdown-lock-limit");
    String placement =
        given.word("placement-strategy", List.of("default", "utilization", "minimal", "balanced"));
    placementStrategy = Placement.valueOf(placement.toUpperCase(Locale.ROOT));
    clusterName = texts.get("cluster-name");
    healthStrategy =
        given.word(
            "node-health-strategy",
            List.of("none", "migrate-on-red", "only-green", "progressive", "custom"));
    healthBase = given.score("node-health-base", 0);
    healthColours = colours(healthStrategy, given);
    clusterDelay = given.duration("cluster-delay", "60s");
    batchLimit = given.integer("batch-limit", "0");
    migrationLimit = Integers.parse(given.integer("migration-limit", "-1"), -1);
    eventHistoryMax = given.atMost("event-history-max", MAX_EARLIER_EVENTS);
    noQuorumPolicy =
        given.word(
            "no-quorum-policy", List.of("stop", "freeze", "ignore", "demote", "fence", "suicide"));
    given.checkTimeZone(LocalTime.OPTION);
  }

  /** Returns the scores of red, yellow and green under a health strategy (CF-27). */
  private static HealthScores colours(String strategy, OptionValues given) {
    HealthScores chosen =
        new HealthScores(
            given.score("node-health-red", -Score.INFINITY),
            given.score("node-health-yellow", 0),
            given.score("node-health-green", 0));
    return switch (strategy) {
      case "none" -> new HealthScores(0, 0, 0);
      case "migrate-on-red" -> new HealthScores(-Score.INFINITY, 0, 0);
      case "only-green" -> new HealthScores(-Score.INFINITY, -Score.INFINITY, 0);
      default -> chosen;
    };
  }

  /** Parses a score, including the health colours; empty if the text is invalid (CF-6). */
  public OptionalInt score(String text) {
    return Score.parse(text, healthColours);
  }

  /** The values of {@code no-quorum-policy}; {@code suicide} maps to FENCE. */
  public enum QuorumPolicy {
    STOP,
    FREEZE,
    IGNORE,
    DEMOTE,
    FENCE
  }

  public enum Placement {
    DEFAULT,
    UTILIZATION,
    MINIMAL,
    BALANCED
  }

  /** Returns whether the CIB is that of a Rulemaker cluster, rather than of another cluster. */
  public boolean isRulemakerCluster() {
    return "rulemaker".equals(texts.get("cluster-infrastructure"));
  }
}
