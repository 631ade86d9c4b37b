package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds constraints that are valid individually but probably have an unintended effect in
 * combination.
 */
final class RelationCheck {
  private static final Set<String> ADDRESSES = Set.of("IPaddr", "IPaddr2", "IPv6addr", "IPsrcaddr");

  private static final Set<String> STORAGE =
      Set.of("Filesystem", "LVM", "LVM-activate", "ZFS", "Raid1", "mdraid");

  /** The ordering actions that bring a resource up. An empty action means start. */
  private static final Set<String> START_ACTIONS = Set.of("", "start", "promote");

  private final Cluster cluster;
  private final ResourceNames names;
  private final Map<Resource, Resource> together = new HashMap<>();

  RelationCheck(Cluster cluster, ResourceNames names) {
    this.cluster = cluster;
    this.names = names;
  }

  void check(Element section) {
    List<Pair> orders =
        Pair.ordered(cluster, names, section).stream().filter(this::mandatory).toList();
    List<Pair> colocations =
        Pair.colocated(cluster, names, section).stream()
            .filter(this::isPositiveColocation)
            .toList();
    colocations.forEach(pair -> together.put(group(pair.left()), group(pair.right())));
    for (Pair order : orders) {
      interleave(order);
      checkColocated(order);
    }
    checkStopOrderedFirst(orders);
    colocations.forEach(colocation -> promotion(colocation, orders));
  }

  private boolean mandatory(Pair order) {
    String kind = order.constraint().get("kind");
    String score = order.constraint().get("score");
    return kind != null
        ? kind.equalsIgnoreCase("Mandatory")
        : score == null || cluster.options().score(score).orElse(0) != 0;
  }

  private boolean isPositiveColocation(Pair colocation) {
    Element constraint = colocation.constraint();
    return cluster.options().score(constraint.get("score", "INFINITY")).orElse(0) > 0;
  }

  /** Returns the representative of the set of resources that are colocated with the given one. */
  private Resource group(Resource resource) {
    Resource top = resource.rootIncludingBundle();
    while (together.containsKey(top) && together.get(top) != top) {
      top = together.get(top);
    }
    return top;
  }

  /**
   * Warns about an ordering between clones without interleave, where each instance depends on all
   * instances of the other clone.
   */
  private void interleave(Pair order) {
    if (order.left() instanceof Clone first
        && order.right() instanceof Clone then
        && order.leftRole().equals("start")
        && !then.settings.interleave()
        && first.settings.max() > 1
        && then.settings.max() > 1) {
      cluster.warn(
          then.config.definition(),
          "clone ["
              + then.id
              + "] is ordered after clone ["
              + first.id
              + "] without interleave: it restarts on all nodes whenever ["
              + first.id
              + "] restarts on one",
          "set interleave=true for " + then.id);
    }
  }

  /**
   * Warns about an address or mount that is ordered but not colocated with a service. It is useful
   * only on the service's node.
   */
  private void checkColocated(Pair order) {
    boolean serves = all(order.left(), ADDRESSES) || all(order.left(), STORAGE);
    if ((serves || all(order.right(), ADDRESSES))
        && !(order.left() instanceof Clone)
        && !(order.right() instanceof Clone)
        && order.leftRole().equals("start")
        && group(order.left()) != group(order.right())) {
      cluster.warn(
          order.constraint(),
          "["
              + order.right().id
              + "] starts after ["
              + order.left().id
              + "] but is not colocated with it, so they can run on different nodes",
          "colocate them, or put them into a group");
    }
  }

  private static boolean all(Resource resource, Set<String> agents) {
    List<Primitive> primitives = resource.primitives();
    return !primitives.isEmpty()
        && primitives.stream()
            .allMatch(p -> agents.contains(String.valueOf(p.config.agent().type())));
  }

  /**
   * Warns about a stop ordering that precedes the equivalent start ordering. Only the first of the
   * two takes effect, and the stop ordering is weaker.
   */
  private void checkStopOrderedFirst(List<Pair> orders) {
    for (int i = 0; i < orders.size(); i++) {
      Pair down = orders.get(i);
      if (!down.leftRole().equals("stop") || !down.rightRole().equals("stop")) {
        continue;
      }
      for (Pair up : orders.subList(i + 1, orders.size())) {
        if (up.leftRole().equals("start")
            && up.rightRole().equals("start")
            && up.left() == down.right()
            && up.right() == down.left()
            && !Booleans.isFalse(down.constraint().get("symmetrical"))) {
          cluster.warn(
              down.constraint(),
              "the constraint cancels the later constraint ["
                  + up.constraint().id()
                  + "]: ["
                  + up.left().id
                  + "] can restart while ["
                  + up.right().id
                  + "] is running",
              "remove it: [" + up.constraint().id() + "] already orders the stops");
        }
      }
    }
  }

  /** Checks that a resource colocated with a promoted instance starts after the promotion. */
  private void promotion(Pair colocation, List<Pair> orders) {
    Resource dependent = colocation.left();
    Resource primary = colocation.right();
    if (Role.parse(colocation.leftRole()).orElse(Role.UNKNOWN) == Role.PROMOTED
        && all(dependent, Set.of("drbd"))
        && all(first(primary), STORAGE)) {
      cluster.warn(
          colocation.constraint(),
          "the colocation is reversed: ["
              + primary.id
              + "] is placed before ["
              + dependent.id
              + "] is promoted",
          "reverse it: " + primary.id + " with " + dependent.id + ":Promoted");
      return;
    }
    if (!colocation.isPlain()
        || !(primary instanceof Clone || primary instanceof Bundle)
        || Role.parse(colocation.rightRole()).orElse(Role.UNKNOWN) != Role.PROMOTED) {
      return;
    }
    boolean before = false;
    boolean after = false;
    for (Pair order : orders) {
      before |=
          order.left() == dependent
              && order.right() == primary
              && START_ACTIONS.contains(order.leftRole());
      after |=
          order.left() == primary
              && order.leftRole().equals("promote")
              && group(order.right()) == group(dependent);
    }
    if (before) {
      cluster.error(
          colocation.constraint(),
          "["
              + dependent.id
              + "] is colocated with the promoted ["
              + primary.id
              + "], but is ordered before it",
          "reverse the ordering: " + primary.id + ":promote first, then " + dependent.id);
    } else if (!after && all(first(dependent), STORAGE)) {
      cluster.warn(
          colocation.constraint(),
          "[" + dependent.id + "] can start before [" + primary.id + "] is promoted",
          "add an ordering: " + primary.id + ":promote first, then " + dependent.id + ":start");
    }
  }

  private static Resource first(Resource resource) {
    return resource instanceof Group group ? group.members.get(0) : resource;
  }
}
