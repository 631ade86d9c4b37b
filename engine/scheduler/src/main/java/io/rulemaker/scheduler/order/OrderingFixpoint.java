package io.rulemaker.scheduler.order;

import io.rulemaker.scheduler.model.Cluster;

/**
 * Turns stored orderings into links and propagates action flags until they are stable (phase 16;
 * phases D to H of chapter 07).
 */
public final class OrderingFixpoint {
  private OrderingFixpoint() {}

  public static void apply(Cluster cluster) {
    StoredOrderings.apply(cluster);
    MinorityStops.release(cluster);
    Propagation propagation = new Propagation(cluster);
    propagation.blockDependents(cluster.actions);
    RestartProbes restartProbes = new RestartProbes(cluster);
    ProbeOrderings.add(cluster);
    propagation.updateAll(cluster.actions);
    if (!cluster.policies.changes().isEmpty()) {
      propagation.applyConditionalTriggers(cluster.actions);
    }
    restartProbes.add();
    InvalidLinks.disable(cluster);
  }
}
