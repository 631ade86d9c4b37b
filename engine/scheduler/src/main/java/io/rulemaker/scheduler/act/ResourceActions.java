package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.status.FailCounts;
import java.util.List;

/** Creates the probes and the actions of every resource (phase 13, P7). */
public final class ResourceActions {
  private ResourceActions() {}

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

  private static void create(Cluster cluster, Resource resource) {
    if (resource instanceof Primitive primitive) {
      new PrimitiveActions(cluster, primitive).create();
    } else if (resource instanceof Group group) {
      group.members.forEach(member -> new PrimitiveActions(cluster, member).create());
      CollectiveActions.createForGroup(cluster, group);
    } else if (resource instanceof Clone clone) {
      List.copyOf(clone.instances).forEach(instance -> create(cluster, instance));
      CollectiveActions.createForClone(cluster, clone);
    } else if (resource instanceof Bundle bundle) {
      createForBundle(cluster, bundle);
    }
  }

  /** Creates the actions of a bundle, in the order that determines their ids (BR-19). */
  private static void createForBundle(Cluster cluster, Bundle bundle) {
    for (Bundle.Replica replica : bundle.replicas) {
      replica.parts().forEach(part -> create(cluster, part));
    }
    CollectiveActions.createStartAndStop(cluster, bundle);
    if (bundle.inner() != null) {
      create(cluster, bundle.inner());
      if (bundle.inner().config.promotable()) {
        CollectiveActions.createPromoteAndDemote(cluster, bundle);
      }
    }
  }

  /**
   * Clears the fail counts of resources that are no longer configured, because nothing else would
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
              ActionFactory.clearFailCount(cluster, resource, node, "it is no longer configured");
          Orderings.store(cluster, clear, resource, Task.STOP, Kind.ORDER);
        }
      }
    }
  }
}
