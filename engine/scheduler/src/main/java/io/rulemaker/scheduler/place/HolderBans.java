package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.HolderFacts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Avoids the starts and promotions that the leader's exclusion check would refuse, so that no
 * healthy instance is stopped or demoted for them (ST-28b).
 */
record HolderBans(Cluster cluster, List<Holder> blockers, boolean nodeUnfenced) {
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
        pin(instance);
      }
    }
    Clone clone = instances.get(0).enclosingClone();
    if (clone != null && clone.config.promotable()) {
      var staying = instances.stream().filter(each -> waits && isHealthy(each));
      long taken = staying.filter(each -> each.role() == Role.PROMOTED).count();
      taken += rivals.stream().filter(Holder::promoted).count();
      if (taken >= clone.settings.promotedMax()) {
        clone.instances.stream()
            .filter(each -> Instances.currentRole(each) != Role.PROMOTED)
            .forEach(each -> each.placement.vetoPromotion(SOURCE));
      }
    }
  }

  private static boolean isHealthy(Primitive instance) {
    return isOnOneNode(instance) && !instance.hasFailed();
  }

  private static boolean isOnOneNode(Primitive instance) {
    return instance.seen.activeOn.size() == 1 && instance.currentNode().isOnlineAndClean();
  }

  private void pin(Primitive instance) {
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
