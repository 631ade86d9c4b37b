package io.rulemaker.engine.act;

import io.rulemaker.engine.model.Action;
import io.rulemaker.engine.model.Bundle;
import io.rulemaker.engine.model.Clone;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Group;
import io.rulemaker.engine.model.Kind;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Primitive;
import io.rulemaker.engine.model.Resource;
import io.rulemaker.engine.request.ActionFactory;
import io.rulemaker.engine.request.Orderings;
import io.rulemaker.engine.status.FailCounts;
import io.rulemaker.engine.value.Task;

/**
 * Phase 13: creates the probes, the fail count cleanup of removed resources, and the actions of
 * every resource (P7).
 */
public final class ResourceActions {
  private ResourceActions() {}

  /** Creates all actions that the assignment requires. */
  public static void create(Cluster cluster) {
    if (cluster.options().startupProbes) {
      ProbeCreation.create(cluster);
    }
    if (cluster.options().stopRemovedResources) {
      clearFailuresOfRemoved(cluster);
    }
    for (Resource resource : cluster.resources) {
      create(cluster, resource);
    }
  }

  /** Creates the actions of a resource and its descendants. */
  static void create(Cluster cluster, Resource resource) {
    if (resource instanceof Primitive primitive) {
      PrimitiveActions.create(cluster, primitive);
    } else if (resource instanceof Group group) {
      GroupActions.create(cluster, group);
    } else if (resource instanceof Clone clone) {
      CloneActions.create(cluster, clone);
    } else if (resource instanceof Bundle bundle) {
      BundleActions.create(cluster, bundle);
    }
  }

  /**
   * Clears the fail counts of resources that are no longer configured, since no later event would
   * clear them (M-5).
   */
  private static void clearFailuresOfRemoved(Cluster cluster) {
    for (Resource resource : cluster.resources) {
      if (!resource.seen.removed()) {
        continue;
      }
      for (Node node : cluster.nodes) {
        if (node.online() && FailCounts.of(cluster, resource, node, true, false) > 0) {
          Action clear =
              ActionFactory.clearFailCount(
                  cluster, resource, node, "it is not configured any more");
          Orderings.store(cluster, clear, resource, Task.STOP, Kind.ORDER);
        }
      }
    }
  }
}
