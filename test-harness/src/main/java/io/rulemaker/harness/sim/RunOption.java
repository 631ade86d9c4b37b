package io.rulemaker.harness.sim;

import io.rulemaker.simulator.RandomChoices;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An option that each simulation run draws independently of all others. {@code OptionCoverageTest}
 * fails if the product has an option that no run uses.
 */
enum RunOption {
  // The cluster and its environment
  MEMBERS(Scope.ENVIRONMENT, 100, "1 2 2 2 2 3 3 3 3 3 3 3 4 5"),
  EXECUTORS(Scope.ENVIRONMENT, 25, "1 2 3"),
  BUS(Scope.ENVIRONMENT, 20, "kafka"),
  /** Whether the production failure detector of the bus runs, instead of a model of its timing. */
  FAILURE_DETECTOR(Scope.ENVIRONMENT, 50, "production"),
  FENCE_DEVICE(Scope.ENVIRONMENT, 100, "power power power power scsi fabric"),
  /** What is wrong with the answers of a device that is asked about silent nodes. */
  STATUS_FAULT(Scope.ENVIRONMENT, 60, "slow failing wrong"),
  /** Whether a cluster whose watchdogs can fence all nodes has no fence device. */
  WATCHDOG_ONLY(Scope.ENVIRONMENT, 70, "true"),
  /** How long each write takes on all disks. It is less than the shortest lease. */
  DISK_LATENCY_MS(Scope.ENVIRONMENT, 25, "100 200 400"),
  /** How much longer than usual the agents of the last member take during the faults. */
  AGENT_LATENCY_MS(Scope.ENVIRONMENT, 30, "2000 6000 9000"),
  MESSAGE_LOSS_PERMILLE(Scope.ENVIRONMENT, 10, "5 20 50"),
  DUPLICATES_PERMILLE(Scope.ENVIRONMENT, 15, "10 100"),
  /** Whether a service moves at {@code migrate_from} instead of {@code migrate_to}. */
  MIGRATION(Scope.ENVIRONMENT, 25, "pull"),
  START(Scope.ENVIRONMENT, 50, "staggered"),
  EMPTY_DISKS(Scope.ENVIRONMENT, 15, "true"),
  /** A library policy that needs no setup, and keeps no service stopped. */
  POLICY(
      Scope.ENVIRONMENT,
      8,
      "escalation failback-window failure-burst fewest-failures lost-node-grace-period no-cascading-restart only-after-healthy-minutes"),

  // The quorum section of node.yaml
  TWO_NODE(Scope.QUORUM, 85, "true"),
  WAIT_FOR_ALL(Scope.QUORUM, 15, "true"),
  AUTO_TIE_BREAKER(Scope.QUORUM, 20, "true"),
  TIE_BREAKER(Scope.QUORUM, 30, "n2"),
  LAST_MAN_STANDING_MS(Scope.QUORUM, 20, "1000 4000 10000"),
  ALLOW_DOWNSCALE(Scope.QUORUM, 20, "true"),
  /** The votes of the first member. */
  VOTES(Scope.QUORUM, 5, "2 3"),

  // Cluster properties
  STONITH_ENABLED(Scope.PROPERTY, 12, "false"),
  STONITH_WATCHDOG_TIMEOUT(Scope.PROPERTY, 40, "-1 -1 -1 -1 30s"),
  WATCHDOG_TIMEOUT(Scope.PROPERTY, 20, "2s 5s 10s"),
  WITNESS(Scope.PROPERTY, 30, "w"),
  NO_QUORUM_POLICY(Scope.PROPERTY, 50, "stop freeze freeze freeze demote suicide ignore"),
  LOSS_DETECTION(Scope.PROPERTY, 75, "500ms 800ms 1s 1s 1s 1s 1s 1s 2s 3s 5s 10s"),
  STONITH_ACTION(Scope.PROPERTY, 15, "off"),
  STONITH_TIMEOUT(Scope.PROPERTY, 15, "10s 30s"),
  STONITH_MAX_ATTEMPTS(Scope.PROPERTY, 10, "2 INFINITY"),
  STARTUP_FENCING(Scope.PROPERTY, 2, "false"),
  CONCURRENT_FENCING(Scope.PROPERTY, 20, "true false"),
  FENCE_REMOTE_WITHOUT_QUORUM(Scope.PROPERTY, 10, "true false"),
  ENABLE_STARTUP_PROBES(Scope.PROPERTY, 15, "false"),
  CLUSTER_DELAY(Scope.PROPERTY, 15, "10s 30s"),
  CLUSTER_RECHECK_INTERVAL(Scope.PROPERTY, 10, "1min"),
  DC_DEADTIME(Scope.PROPERTY, 20, "2s 10s"),
  NODE_PENDING_TIMEOUT(Scope.PROPERTY, 10, "30s"),
  TRANSITION_DELAY(Scope.PROPERTY, 8, "1s 3s"),
  SHUTDOWN_ESCALATION(Scope.PROPERTY, 10, "30s"),
  SHUTDOWN_LOCK(Scope.PROPERTY, 8, "true"),
  SHUTDOWN_LOCK_LIMIT(Scope.PROPERTY, 10, "30s"),
  MIGRATION_LIMIT(Scope.PROPERTY, 10, "1"),
  NODE_ACTION_LIMIT(Scope.PROPERTY, 10, "1 2"),
  NODE_HEALTH_STRATEGY(Scope.PROPERTY, 15, "migrate-on-red only-green progressive"),
  NODE_HEALTH_BASE(Scope.PROPERTY, 5, "10"),
  NODE_HEALTH_GREEN(Scope.PROPERTY, 5, "10"),
  NODE_HEALTH_YELLOW(Scope.PROPERTY, 5, "-10"),
  NODE_HEALTH_RED(Scope.PROPERTY, 20, "-100"),
  POLICY_STOP_LIMIT(Scope.PROPERTY, 10, "10% 100%"),
  EVENT_HISTORY_MAX(Scope.PROPERTY, 10, "20"),
  PLACEMENT_STRATEGY(Scope.PROPERTY, 10, "utilization balanced minimal"),
  STOP_ORPHAN_ACTIONS(Scope.PROPERTY, 5, "false"),
  STOP_ORPHAN_RESOURCES(Scope.PROPERTY, 3, "false"),

  // Resources
  ALLOW_MIGRATE(Scope.PRIMITIVE, 35, "true"),
  ALLOW_UNHEALTHY_NODES(Scope.PRIMITIVE, 5, "true"),
  CRITICAL(Scope.PRIMITIVE, 10, "false"),
  MULTIPLE_ACTIVE(Scope.PRIMITIVE, 12, "block stop_only stop_unexpected"),
  REQUIRES(Scope.PRIMITIVE, 5, "nothing quorum fencing"),
  GLOBALLY_UNIQUE(Scope.CLONE, 30, "true"),
  CLONE_MAX(Scope.CLONE, 20, "1 2"),
  CLONE_MIN(Scope.CLONE, 5, "1"),
  ORDERED(Scope.CLONE, 15, "true"),
  PROMOTED_MAX(Scope.PROMOTABLE, 10, "2"),
  START_DELAY(Scope.OPERATION, 30, "1s 2s 5s"),
  TIMEOUT(Scope.OPERATION, 15, "10s 150s 150s"),
  INTERVAL_ORIGIN(Scope.MONITOR, 8, "2025-01-01T00:00:03Z"),
  ON_FAIL(Scope.OPERATION, 10, "block fence standby"),

  // The fence device
  PCMK_DELAY_BASE(Scope.DEVICE, 10, "1s 5s"),
  PCMK_DELAY_MAX(Scope.DEVICE, 15, "5s"),
  PCMK_ACTION_LIMIT(Scope.DEVICE, 10, "-1 2"),
  PCMK_HOST_CHECK(Scope.DEVICE, 10, "status none"),
  PCMK_OFF_DETECTION(Scope.DEVICE, 50, "true"),
  PCMK_OFF_RETRIES(Scope.DEVICE, 10, "1 4"),
  PCMK_OFF_TIMEOUT(Scope.DEVICE, 10, "10s"),
  PCMK_ON_RETRIES(Scope.DEVICE, 10, "1 4"),
  PCMK_ON_TIMEOUT(Scope.DEVICE, 10, "10s"),
  PCMK_REBOOT_ACTION(Scope.DEVICE, 5, "off"),
  PCMK_REBOOT_RETRIES(Scope.DEVICE, 10, "1 4"),
  PCMK_REBOOT_TIMEOUT(Scope.DEVICE, 10, "10s");

  /** What an option applies to. */
  enum Scope {
    ENVIRONMENT,
    QUORUM,
    PROPERTY,
    /** The meta-attributes of the top-level primitives. */
    PRIMITIVE,
    /** The meta-attributes of the clone that is not promotable. */
    CLONE,
    PROMOTABLE,
    /** The operations that change the state of a service. */
    OPERATION,
    MONITOR,
    DEVICE
  }

  final Scope scope;
  private final int percent;
  private final String choices;

  /**
   * Defines an option.
   *
   * @param percent the share of the runs that set it
   * @param choices its values, separated by spaces; a repeated value is more likely
   */
  RunOption(Scope scope, int percent, String choices) {
    this.scope = scope;
    this.percent = percent;
    this.choices = choices;
  }

  List<String> choices() {
    return List.of(choices.split(" "));
  }

  /** Returns a random value, or empty for the default. */
  Optional<String> draw(RandomChoices random) {
    return random.percent(percent) ? Optional.of(random.pick(choices())) : Optional.empty();
  }

  /** Returns the name of the option in a configuration. */
  @Override
  public String toString() {
    String name = name().toLowerCase(Locale.ROOT);
    return scope == Scope.DEVICE ? name : name.replace('_', '-');
  }
}
