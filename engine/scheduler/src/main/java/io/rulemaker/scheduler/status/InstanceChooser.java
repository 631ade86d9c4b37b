package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.config.ResourceReader;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps each history of an anonymous clone to an instance (ST-19, CL-7). The specification scans all
 * instances for every node. This implementation instead indexes the located instances by node, and
 * finds the first unlocated one with a cursor that only advances, because locations are never
 * removed while histories are read.
 */
final class InstanceChooser {
  private final Cluster cluster;
  private final Map<Clone, Places> places = new HashMap<>();

  /** The known locations of one clone's instances. */
  private static final class Places {
    final Map<Node, List<Resource>> byNode = new HashMap<>();

    /** All instances before this index have a location. */
    int firstWithoutPlace;
  }

  InstanceChooser(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the primitive with the given name in the instance that represents the clone on a node.
   */
  Primitive choose(Clone clone, String name, Node node) {
    Places known = places.computeIfAbsent(clone, c -> new Places());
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
   * Returns whether the chosen instance may be used on the node. On an offline or unclean node, an
   * instance that does not require fencing would take an instance number that another node needs,
   * unless there is one instance per node.
   */
  private boolean mayUse(Primitive chosen, Clone clone, Node node) {
    return chosen.config.needsFencing()
        || node.isGuest()
        || (node.online() && !node.unclean())
        || clone.settings.max() == cluster.nodes.size();
  }

  private static Primitive firstUnlocated(Clone clone, Places known, String name) {
    List<Resource> instances = clone.instances;
    while (known.firstWithoutPlace < instances.size()
        && hasLocation(instances.get(known.firstWithoutPlace))) {
      known.firstWithoutPlace++;
    }
    for (int i = known.firstWithoutPlace; i < instances.size(); i++) {
      Resource instance = instances.get(i);
      if (!instance.isBlocked() && !hasLocation(instance)) {
        return memberNamed(instance, name);
      }
    }
    return null;
  }

  private static Primitive memberNamed(Resource instance, String name) {
    if (instance instanceof Primitive primitive) {
      return primitive;
    }
    for (Resource child : instance.children()) {
      if (child instanceof Primitive primitive
          && InstanceIds.stripInstanceNumber(primitive.id).equals(name)) {
        return primitive;
      }
    }
    return null;
  }

  private static boolean hasLocation(Resource instance) {
    return firstLocation(instance) != null;
  }

  /**
   * Returns the node on which an instance, or its first located member, was first found; null if
   * there is none. After a migration an instance has several nodes.
   */
  private static Node firstLocation(Resource instance) {
    if (instance instanceof Primitive primitive) {
      List<Node> active = primitive.seen.activeOn;
      return active.isEmpty() ? primitive.seen.pendingNode() : active.get(0);
    }
    for (Resource child : instance.children()) {
      Node place = firstLocation(child);
      if (place != null) {
        return place;
      }
    }
    return null;
  }

  /** Records the nodes on which a primitive was found. */
  void located(Primitive primitive) {
    if (primitive.parent == null || !(primitive.top() instanceof Clone clone)) {
      return;
    }
    Resource instance = primitive;
    while (instance.parent != clone) {
      instance = instance.parent;
    }
    Places known = places.get(clone);
    if (known == null) {
      return;
    }
    for (Node place : primitive.seen.activeOn) {
      note(known, clone, instance, place);
    }
    if (primitive.seen.pendingNode() != null) {
      note(known, clone, instance, primitive.seen.pendingNode());
    }
  }

  /** Adds an instance to a node's list, keeping the list in the clone's instance order. */
  private static void note(Places known, Clone clone, Resource instance, Node place) {
    List<Resource> here = known.byNode.computeIfAbsent(place, n -> new ArrayList<>(1));
    if (here.contains(instance)) {
      return;
    }
    here.add(instance);
    if (here.size() > 1) {
      here.sort((a, b) -> Integer.compare(clone.instances.indexOf(a), clone.instances.indexOf(b)));
    }
  }
}
