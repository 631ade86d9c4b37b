package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.config.ResourceReader;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps each history of an anonymous clone to an instance (ST-19, CL-7). To avoid scanning all
 * instances for every node, instances with a known location are indexed by node, and a cursor
 * tracks the first instance without a location. The cursor never moves back, because locations are
 * only added while histories are read.
 */
final class InstanceChooser {
  private final Cluster cluster;
  private final Map<Clone, Locations> locations = new HashMap<>();

  private final Map<NumberedInstance, Resource> formerlyUnique = new HashMap<>();

  private record NumberedInstance(Clone parent, String suffix, Node node) {}

  /** The known locations of one clone's instances. */
  private static final class Locations {
    final Map<Node, List<Resource>> byNode = new HashMap<>();

    /** All instances before this index have a location. */
    int firstUnlocated;
  }

  InstanceChooser(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Chooses the clone instance that a node's history belongs to, and returns that instance's
   * primitive with the given name.
   */
  Primitive choose(Clone clone, String name, Node node) {
    Locations known = locations.computeIfAbsent(clone, c -> new Locations());
    Primitive chosen = null;
    boolean duplicate = false;
    for (Resource instance : known.byNode.getOrDefault(node, List.of())) {
      if (firstLocation(instance) != node) {
        continue;
      }
      Primitive member = memberNamed(instance, name);
      if (member == null || member.seen.active()) {
        duplicate = true;
      } else {
        chosen = member;
        break;
      }
    }
    if (chosen == null && !duplicate) {
      chosen = firstUnlocated(clone, known, name);
    }
    if (chosen != null && !mayUse(chosen, clone, node)) {
      chosen = null;
    }
    return chosen != null
        ? chosen
        : memberNamed(ResourceReader.createInstance(cluster, clone, true), name);
  }

  /**
   * Returns a removed instance for a history from the time when the clone was globally unique
   * (ST-19a). Only a removed instance is stopped under the ID with which it was started.
   */
  Primitive formerlyUnique(Clone clone, String historyId, Node node) {
    String name = InstanceIds.stripInstanceNumber(historyId);
    Resource instance =
        formerlyUnique.computeIfAbsent(
            new NumberedInstance(clone, historyId.substring(name.length()), node),
            key -> ResourceReader.createInstance(cluster, clone, true));
    Primitive member = memberNamed(instance, name);
    if (member != null) {
      member.seen.setHistoryName(historyId);
    }
    return member;
  }

  /**
   * Returns whether a node's history may be mapped to the chosen instance. An instance that does
   * not require fencing is not mapped to an offline or unclean node, so that it stays free to start
   * elsewhere. This restriction does not apply to guest nodes, or if {@code clone-max} equals the
   * number of nodes.
   */
  private boolean mayUse(Primitive chosen, Clone clone, Node node) {
    return chosen.config.needsFencing()
        || node.isGuest()
        || node.isOnlineAndClean()
        || clone.settings.max() == cluster.nodes.size();
  }

  private static Primitive firstUnlocated(Clone clone, Locations known, String name) {
    List<Resource> instances = clone.instances;
    while (known.firstUnlocated < instances.size()
        && firstLocation(instances.get(known.firstUnlocated)) != null) {
      known.firstUnlocated++;
    }
    for (int i = known.firstUnlocated; i < instances.size(); i++) {
      Resource instance = instances.get(i);
      if (!instance.isBlocked() && firstLocation(instance) == null) {
        return memberNamed(instance, name);
      }
    }
    return null;
  }

  private static Primitive memberNamed(Resource instance, String name) {
    if (instance instanceof Primitive primitive) {
      return primitive;
    }
    return instance.primitives().stream()
        .filter(member -> InstanceIds.stripInstanceNumber(member.id).equals(name))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the first node on which any member of an instance was found active or pending, or null
   * if there is none. A migrated instance can be active on several nodes.
   */
  private static Node firstLocation(Resource instance) {
    for (Primitive member : instance.primitives()) {
      Node node = member.seen.active() ? member.seen.activeOn.get(0) : member.seen.pendingNode();
      if (node != null) {
        return node;
      }
    }
    return null;
  }

  /** Records the nodes on which a primitive was found. */
  void located(Primitive primitive) {
    if (!(primitive.top() instanceof Clone clone) || !locations.containsKey(clone)) {
      return;
    }
    Resource instance = primitive.parent == clone ? primitive : primitive.parent;
    Locations known = locations.get(clone);
    for (Node node : primitive.seen.activeOn) {
      index(known, clone, instance, node);
    }
    if (primitive.seen.pendingNode() != null) {
      index(known, clone, instance, primitive.seen.pendingNode());
    }
  }

  /** Adds an instance to a node's list, keeping the list in the clone's instance order. */
  private static void index(Locations known, Clone clone, Resource instance, Node node) {
    List<Resource> here = known.byNode.computeIfAbsent(node, n -> new ArrayList<>(1));
    if (!here.contains(instance)) {
      here.add(instance);
      here.sort(Comparator.comparingInt(clone.instances::indexOf));
    }
  }
}
