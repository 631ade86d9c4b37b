package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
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
  private final Map<Resource, Resource> together = new HashMap<>();

  RelationCheck(Cluster cluster) {
    this.cluster = cluster;
  }

  void check() {
    List<Pair> orders = Pair.ordered(cluster).stream().filter(pair -> pair.score() > 0).toList();
    List<Pair> colocations =
        Pair.colocated(cluster).stream().filter(pair -> pair.score() > 0).toList();
    colocations.forEach(
        pair -> together.put(representative(pair.left()), representative(pair.right())));
    for (Pair order : orders) {
      checkInterleave(order);
      checkColocated(order);
    }
    checkStopOrderedFirst(orders);
    colocations.forEach(colocation -> checkPromotion(colocation, orders));
    colocations.forEach(this::checkCloneFollowsSingleResource);
  }

  /** Warns about a clone whose instances must all run on the node of one resource. */
  private void checkCloneFollowsSingleResource(Pair colocation) {
    Element constraint = colocation.constraint();
    Resource primary = colocation.right().rootIncludingBundle();
    boolean onOneNode =
        primary instanceof Clone other
            ? other.settings.promotedMax() == 1
                && Role.parse(colocation.rightRole()).orElse(Role.UNKNOWN) == Role.PROMOTED
            : !(primary instanceof Bundle);
    if (colocation.left() instanceof Clone clone
        && clone.settings.max() > clone.settings.nodeMax()
        && onOneNode
        && Role.parse(colocation.leftRole()).orElse(Role.UNKNOWN) != Role.PROMOTED
        && constraint.get("node-attribute", "#uname").equals("#uname")
        && colocation.score() >= Score.INFINITY) {
      cluster.warn(
          Code.QUESTIONABLE_CONSTRAINT,
          constraint,
          "the colocation limits clone '%s' to %s, on the node of '%s'"
              .formatted(
                  clone.id,
                  clone.settings.nodeMax() == 1
                      ? "one instance"
                      : clone.settings.nodeMax() + " instances",
                  colocation.right().id),
          primary instanceof Clone
              ? "remove the role, or do not clone the dependent resource"
              : "reverse it: " + colocation.right().id + " with " + clone.id);
    }
  }

  /**
   * Returns the union-find root of a resource. Two resources have the same root if they are
   * colocated, directly or indirectly.
   */
  private Resource representative(Resource resource) {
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
  private void checkInterleave(Pair order) {
    if (order.left() instanceof Clone first
        && order.right() instanceof Clone then
        && restartsDependent(order)
        && !Booleans.isTrue(then.config.meta("interleave"))
        && first.settings.max() > 1
        && then.settings.max() > 1) {
      cluster.warn(
          Code.QUESTIONABLE_CONSTRAINT,
          then.config.definition(),
          ("clone '%1$s' is ordered after clone '%2$s' without interleave: it restarts on all"
                  + " nodes whenever '%2$s' restarts on one")
              .formatted(then.id, first.id),
          "set interleave=true for " + then.id);
    }
  }

  /** Returns whether a mandatory ordering restarts its second resource with its first (OG-6). */
  private static boolean restartsDependent(Pair order) {
    return order.symmetrical()
        && order.leftRole().equals("start")
        && order.rightRole().equals("start");
  }

  /**
   * Warns about an IP address or storage resource that is ordered, but not colocated, with a
   * service. Such a resource is useful only on the service's node.
   */
  private void checkColocated(Pair order) {
    boolean firstIsAddressOrStorage =
        usesOnly(order.left(), ADDRESSES) || usesOnly(order.left(), STORAGE);
    if ((firstIsAddressOrStorage || usesOnly(order.right(), ADDRESSES))
        && !(order.left() instanceof Clone)
        && !(order.right() instanceof Clone)
        && order.leftRole().equals("start")
        && representative(order.left()) != representative(order.right())) {
      cluster.warn(
          Code.QUESTIONABLE_CONSTRAINT,
          order.constraint(),
          "'%s' starts after '%s' but is not colocated with it, so they can run on different nodes"
              .formatted(order.right().id, order.left().id),
          "colocate them, or put them into a group");
    }
  }

  private static boolean usesOnly(Resource resource, Set<String> agents) {
    List<Primitive> primitives = resource.primitives();
    return !primitives.isEmpty()
        && primitives.stream()
            .allMatch(p -> agents.contains(String.valueOf(p.config.agent().type())));
  }

  /**
   * Warns if "stop B, then stop A" is listed before "start A, then start B". Only the first of the
   * two constraints takes effect, so B is not restarted when A restarts.
   */
  private void checkStopOrderedFirst(List<Pair> orders) {
    for (int i = 0; i < orders.size(); i++) {
      Pair down = orders.get(i);
      if (!down.leftRole().equals("stop") || !down.rightRole().equals("stop")) {
        continue;
      }
      for (Pair up : orders.subList(i + 1, orders.size())) {
        if (restartsDependent(up)
            && up.left() == down.right()
            && up.right() == down.left()
            && down.symmetrical()) {
          cluster.warn(
              Code.CONFLICTING_CONSTRAINTS,
              down.constraint(),
              ("the constraint cancels the later constraint '%s': '%s' can restart while '%s' is"
                      + " running")
                  .formatted(up.constraint().id(), up.left().id, up.right().id),
              "remove it: '" + up.constraint().id() + "' already orders the stops");
        }
      }
    }
  }

  /** Checks that a resource colocated with a promoted instance starts after the promotion. */
  private void checkPromotion(Pair colocation, List<Pair> orders) {
    Resource dependent = colocation.left();
    Resource primary = colocation.right();
    if (Role.parse(colocation.leftRole()).orElse(Role.UNKNOWN) == Role.PROMOTED
        && usesOnly(dependent, Set.of("drbd"))
        && usesOnly(first(primary), STORAGE)) {
      cluster.warn(
          Code.QUESTIONABLE_CONSTRAINT,
          colocation.constraint(),
          "the colocation is reversed: '%s' is placed before '%s' is promoted"
              .formatted(primary.id, dependent.id),
          "reverse it: " + primary.id + " with " + dependent.id + ":Promoted");
      return;
    }
    if (colocation.constraint().child("resource_set") != null
        || !(primary instanceof Clone || primary instanceof Bundle)
        || Role.parse(colocation.rightRole()).orElse(Role.UNKNOWN) != Role.PROMOTED) {
      return;
    }
    boolean orderedBefore = false;
    boolean orderedAfter = false;
    for (Pair order : orders) {
      orderedBefore |=
          order.left() == dependent
              && order.right() == primary
              && START_ACTIONS.contains(order.leftRole());
      orderedAfter |=
          order.left() == primary
              && order.leftRole().equals("promote")
              && representative(order.right()) == representative(dependent);
    }
    if (orderedBefore) {
      cluster.error(
          Code.CONFLICTING_CONSTRAINTS,
          colocation.constraint(),
          "'%s' is colocated with the promoted '%s', but is ordered before it"
              .formatted(dependent.id, primary.id),
          "reverse the ordering: " + primary.id + ":promote first, then " + dependent.id);
    } else if (!orderedAfter && usesOnly(first(dependent), STORAGE)) {
      cluster.warn(
          Code.QUESTIONABLE_CONSTRAINT,
          colocation.constraint(),
          "'" + dependent.id + "' can start before '" + primary.id + "' is promoted",
          "add an ordering: " + primary.id + ":promote first, then " + dependent.id + ":start");
    }
  }

  private static Resource first(Resource resource) {
    return resource instanceof Group group ? group.members.get(0) : resource;
  }
}
