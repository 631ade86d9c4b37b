package io.rulemaker.harness.lab.cluster;

import java.util.Locale;
import java.util.Set;

/** The faults injected by the cluster safety tests. */
public enum SafetyFault {
  KILL_LEADER,
  KILL_ACTIVE,
  KILL_ACTIVE_THEN_LEADER,
  FREEZE_ACTIVE,
  FREEZE_LEADER_SERVICE,
  FREEZE_ACTIVE_SERVICE,
  /** Isolates the active host and makes its stop actions hang, so it keeps the virtual IP. */
  HANGING_STOP,
  KILL_BROKER,
  KILL_ONE_OF_THREE_BROKERS,
  /** Kills two of three brokers, usually long enough for no-quorum-policy to take effect. */
  KILL_TWO_OF_THREE_BROKERS,
  PARTITION,
  PARTITION_OF_ACTIVE,
  ONE_WAY_PARTITION,
  /** Disconnects the active host from the other hosts, and from the witness or the brokers. */
  UNPLUG_ACTIVE,
  LOSE_WITNESS,
  /** Delays the witness's responses by up to half a second and powers off the active host. */
  SLOW_WITNESS_AND_POWER_LOSS,
  POWER_LOSS_OF_ACTIVE,
  POWER_LOSS_OF_LEADER,
  POWER_OFF_EXECUTOR,
  POWER_OFF_LEADER_OF_EXECUTOR,
  /** Pauses, kills, or kills and wipes all brokers for 1 to 60 s. No host may be fenced. */
  BROKER_OUTAGE,
  /** Restarts three brokers in turn. No resource may stop or move. */
  ROLLING_BROKER_RESTART;

  /** Returns whether this fault can be injected into the given cluster stack. */
  public boolean isSupportedBy(ClusterStack stack) {
    return switch (this) {
      case KILL_BROKER, BROKER_OUTAGE -> stack.brokerCount() > 0;
      case KILL_ONE_OF_THREE_BROKERS, KILL_TWO_OF_THREE_BROKERS, ROLLING_BROKER_RESTART ->
          stack.brokerCount() == 3;
      // With a witness, the isolated host may win the witness's vote and keep the web server.
      // Members that use Kafka do not notice a partition, because they still reach the brokers.
      case HANGING_STOP, PARTITION_OF_ACTIVE -> !stack.hasWitness() && stack.brokerCount() == 0;
      case PARTITION, ONE_WAY_PARTITION -> stack.brokerCount() == 0;
      case UNPLUG_ACTIVE -> stack.hasWitness() || stack.brokerCount() > 0;
      case LOSE_WITNESS, SLOW_WITNESS_AND_POWER_LOSS -> stack.hasWitness();
      default -> !needsExecutors() || stack.hasExecutors();
    };
  }

  /** Returns whether this fault requires the web service to run on executors. */
  public boolean needsExecutors() {
    return this == POWER_OFF_EXECUTOR || this == POWER_OFF_LEADER_OF_EXECUTOR || sparesAllHosts();
  }

  /** Returns whether fencing any host is a violation. */
  boolean sparesAllHosts() {
    return this == BROKER_OUTAGE || this == ROLLING_BROKER_RESTART;
  }

  /**
   * Returns whether recovery time is measured from the end of the fault, because the cluster cannot
   * converge while the brokers are down.
   */
  boolean isTimedFromFaultEnd() {
    return this == KILL_BROKER || this == KILL_TWO_OF_THREE_BROKERS || sparesAllHosts();
  }

  /**
   * Returns whether this fault forces the virtual IP off the active host. That host may keep
   * serving for a while, so recovery is complete only once a host has newly acquired the address.
   */
  boolean takesHostDown() {
    return Set.of(FREEZE_ACTIVE_SERVICE, HANGING_STOP, PARTITION_OF_ACTIVE, UNPLUG_ACTIVE)
        .contains(this);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
