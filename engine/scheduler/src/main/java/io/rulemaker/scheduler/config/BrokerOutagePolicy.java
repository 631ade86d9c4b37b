package io.rulemaker.scheduler.config;

import java.util.Map;

/**
 * What an outage of the Kafka brokers does to a cluster. No node has quorum during one, although
 * all of them are healthy.
 *
 * @param properties the cluster properties, by name
 */
public record BrokerOutagePolicy(Map<String, String> properties) {
  /** The property in which the leader records that brokers carry the messages. */
  public static final String TRANSPORT = "cluster-transport";

  public static final String KAFKA = "kafka";

  /** Why watchdog fencing is unsafe with brokers, and the remedy. */
  public static final String WATCHDOG_RISK =
      "an outage of the Kafka brokers would reset every member that runs resources; use only fence"
          + " devices";

  public boolean usesBrokers() {
    return KAFKA.equals(properties.get(TRANSPORT));
  }

  /**
   * Returns whether a node without quorum keeps the resources that require fencing, because the
   * user has set no {@code no-quorum-policy}. The others must power it off before they take over.
   * Storage fencing stops no process, so it would leave an address active on two nodes.
   */
  public boolean keepsFencedResources(boolean fencingEnabled, boolean unfencingInUse) {
    return usesBrokers()
        && !properties.containsKey("no-quorum-policy")
        && fencingEnabled
        && !unfencingInUse
        && !new WatchdogOptions(properties::get).isEnabled();
  }
}
