package io.rulemaker.scheduler.place;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.graph.Traverser;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.HolderFacts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Avoids the starts and promotions that the leader's exclusion check would refuse, so that no
 * healthy instance is stopped or demoted for them (ST-28b).
 */
public record HolderBans(Cluster cluster, List<Holder> blockers, boolean nodeUnfenced) {
  private static final String SOURCE = "possible-holder";

  static void apply(Cluster cluster) {
    boolean unfenced =
        cluster.options().fencingEnabled
            && cluster.nodes.stream().anyMatch(node -> isUnfenced(cluster, node));
    HolderBans bans = new HolderBans(cluster, HolderFacts.of(cluster).blockers(), unfenced);
    if (unfenced || !bans.blockers.isEmpty()) {
      cluster.primitives().stream()
          .filter(each -> !each.config.fenceDevice() && !each.seen.removed())
          .collect(Collectors.groupingBy(each -> InstanceIds.stripInstanceNumber(each.id)))
          .forEach(bans::restrict);
    }
  }

  private static boolean isUnfenced(Cluster cluster, Node node) {
    boolean frozen = !cluster.quorate && cluster.noQuorumPolicy() == QuorumPolicy.FREEZE;
    return HolderFacts.of(cluster).isUnfenced(node)
        || (cluster.options().isRulemakerCluster()
            && node.unclean()
            && !node.online()
            && (frozen || cluster.fencingHeld.contains(node)));
  }

  private void restrict(String name, List<Primitive> instances) {
    List<Holder> rivals = blockers.stream().filter(each -> each.mayHold(name)).toList();
    boolean waits = nodeUnfenced && instances.get(0).config.needsFencing();
    long room = instances.stream().filter(each -> !each.seen.active()).count() - rivals.size();
    for (Primitive instance : instances) {
      boolean held =
          instance.isUnique()
              ? rivals.stream().anyMatch(each -> each.overlaps(instance.id))
              : room < (instance.seen.active() ? 0 : 1);
      if (!held && !instance.seen.active()) {
        room--;
      }
      // Without quorum, a failed instance can restart only on its own node.
      boolean stays = cluster.quorate ? isHealthy(instance) : isOnOneNode(instance);
      if (instance.isManaged() && (held || (waits && stays))) {
        pin(cluster, instance);
      }
    }
    Clone clone = instances.get(0).enclosingClone();
    if (clone != null && clone.config.promotable()) {
      var staying = instances.stream().filter(each -> waits && isHealthy(each));
      long taken = staying.filter(each -> each.role() == Role.PROMOTED).count();
      taken += rivals.stream().filter(Holder::promoted).count();
      if (taken >= clone.settings.promotedMax()) {
        vetoPromotions(clone);
        if (instances.stream().anyMatch(each -> each.role() == Role.PROMOTED)) {
          instances.stream()
              .filter(HolderBans::isHealthy)
              .forEach(each -> each.placement.deferRestart());
        }
      }
    }
  }

  private static void vetoPromotions(Clone clone) {
    clone.instances.stream()
        .filter(each -> Instances.currentRole(each) != Role.PROMOTED)
        .forEach(each -> each.placement.vetoPromotion(SOURCE));
  }

  /**
   * Defers the changes to other resources that would restart an instance whose own restart is
   * deferred. All orderings must have been stored.
   */
  public static void protectPrerequisites(Cluster cluster) {
    List<Primitive> deferred =
        cluster.primitives().stream().filter(each -> each.placement.restartDeferred()).toList();
    if (deferred.isEmpty()) {
      return;
    }
    Multimap<Resource, Resource> prerequisites = ArrayListMultimap.create();
    cluster.orderings.stream()
        .filter(HolderBans::restartsDependent)
        .forEach(each -> prerequisites.put(each.thenResource(), each.firstResource()));
    Traverser<Resource> dependents =
        Traverser.forGraph(
            resource ->
                Stream.concat(
                        Stream.ofNullable(resource.parent),
                        prerequisites.get(resource).stream()
                            .flatMap(first -> first.primitives().stream()))
                    .toList());
    for (Resource dependent : dependents.breadthFirst(deferred)) {
      prerequisites.get(dependent).forEach(first -> freeze(cluster, first));
    }
  }

  private static boolean restartsDependent(Ordering ordering) {
    Resource first = ordering.firstResource();
    Resource then = ordering.thenResource();
    return first != null
        && then != null
        && first != then
        && !first.isAncestorOf(then)
        && !then.isAncestorOf(first)
        && (ordering.kinds() & Kind.FORCE) != 0
        && (ordering.thenTask() == Task.START || ordering.thenTask() == Task.PROMOTE);
  }

  /** Keeps a resource as it is, unless it has failed or must leave its node. */
  private static void freeze(Cluster cluster, Resource resource) {
    for (Primitive instance : resource.primitives()) {
      Node node = instance.currentNode();
      if (!resource.seen.active()) {
        instance.placement.deferRestart();
      } else if (isHealthy(instance) && instance.placement.allowed().isUsable(node)) {
        pin(cluster, instance);
        if (instance.role() == Role.PROMOTED && instance.enclosingClone() != null) {
          vetoPromotions(instance.enclosingClone());
        }
      }
    }
  }

  private static boolean isHealthy(Primitive instance) {
    return isOnOneNode(instance) && !instance.hasFailed();
  }

  private static boolean isOnOneNode(Primitive instance) {
    return instance.seen.activeOn.size() == 1 && instance.currentNode().isOnlineAndClean();
  }

  private static void pin(Cluster cluster, Primitive instance) {
    for (Node node : instance.placement.allowed().present()) {
      if (node != instance.currentNode()) {
        NodeScores.ban(cluster, instance, node, SOURCE);
      }
    }
    if (isHealthy(instance)) {
      instance.placement.deferRestart();
    }
  }
}
