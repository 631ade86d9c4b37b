package io.rulemaker.harness.sim;

import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.VirtualCluster;

/** Replaces the simulator's model of failure detection with the code of the real buses. */
final class ProductionDetectors {
  private ProductionDetectors() {}

  /** Installs the detector of a cluster's bus. Returns the brokers' topic, or null on JGroups. */
  static PresenceTopic install(VirtualCluster cluster, RandomChoices random) {
    if (cluster.network().usesBrokers()) {
      PresenceTopic topic = new PresenceTopic(cluster);
      cluster.network().setViewTrackers(topic::newClient);
      cluster.watch(topic);
      return topic;
    }
    cluster.network().setViewTrackers(end -> new HeartbeatViewTracker(end, cluster, random));
    return null;
  }
}
