package io.rulemaker.scheduler.act;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;

/** Creates the actions of a bundle, in the order that determines their IDs (BR-19). */
final class BundleActions {
  private BundleActions() {}

  /** Creates the actions of all parts and the pseudo-actions of the bundle. */
  static void create(Cluster cluster, Bundle bundle) {
    for (Bundle.Replica replica : bundle.replicas) {
      if (replica.address() != null) {
        PrimitiveActions.create(cluster, replica.address());
      }
      PrimitiveActions.create(cluster, replica.container());
      if (replica.connection() != null) {
        PrimitiveActions.create(cluster, replica.connection());
      }
    }
    CloneActions.createStartAndStop(cluster, bundle, bundle.containers);
    if (bundle.inner() == null) {
      return;
    }
    CloneActions.create(cluster, bundle.inner());
    if (bundle.inner().config.promotable()) {
      CloneActions.createPromoteAndDemote(cluster, bundle);
    }
  }
}
