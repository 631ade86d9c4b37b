package io.rulemaker.scheduler.order;

import io.rulemaker.scheduler.model.Cluster;

/**
 * Phase 16 (D to H of chapter 07): turns stored orderings into links and propagates flags until
 * they are stable.
 */
public final class OrderingFixpoint {
  private OrderingFixpoint() {}

  /** Applies all orderings. */
  public static void apply(Cluster cluster) {
    StoredOrderings.apply(cluster);
    Propagation propagation = new Propagation(cluster);
    propagation.blockDependents(cluster.actions);
    RestartProbes restartProbes = new RestartProbes(cluster);
    ProbeOrderings.add(cluster);
    propagation.updateAll(cluster.actions);
    restartProbes.add();
    InvalidLinks.disable(cluster);
  }
}
