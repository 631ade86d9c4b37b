package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.Placement;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;

/** Orders stops before the starts and migrations that need the freed capacity (OG-13.5). */
final class CapacityOrderings {
  private CapacityOrderings() {}

  /** Adds the orderings for a managed primitive, if its utilization is considered. */
  static void add(Cluster cluster, Primitive primitive) {
    if (primitive.config.utilization().isEmpty()
        || cluster.options().placementStrategy == Placement.DEFAULT) {
      return;
    }
    for (Node node : primitive.seen.activeOn) {
      Orderings.store(cluster, primitive, Task.STOP, capacityFreed(cluster, node), Kind.LOAD);
    }
    for (Node node : primitive.placement.allowed()) {
      Action freed = capacityFreed(cluster, node);
      Orderings.store(cluster, freed, primitive, Task.START, Kind.LOAD);
      Orderings.store(cluster, freed, primitive, Task.MIGRATE_TO, Kind.LOAD);
    }
  }

  private static Action capacityFreed(Cluster cluster, Node node) {
    Action freed = ActionFactory.pseudo(cluster, "load_stopped_" + node.name);
    freed.require();
    freed.adopt(node);
    return freed;
  }
}
