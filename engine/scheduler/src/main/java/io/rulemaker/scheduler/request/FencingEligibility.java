package io.rulemaker.scheduler.request;

import io.rulemaker.rules.Phase;
import io.rulemaker.rules.fence.CanBeFenced;
import io.rulemaker.rules.fence.FenceTarget;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import java.util.HashSet;
import java.util.Set;

/** Determines whether a node can be fenced (F-10, ST-11). */
final class FencingEligibility {
  private FencingEligibility() {}

  static boolean of(Cluster cluster, Node node) {
    return of(cluster, node, new HashSet<>());
  }

  /**
   * Returns whether a node can be fenced.
   *
   * @param asked the guest nodes already visited; prevents infinite recursion if a corrupt history
   *     shows guests running on each other
   */
  private static boolean of(Cluster cluster, Node node, Set<Node> asked) {
    if (cluster.fencingHeld.contains(node)) {
      return false;
    }
    boolean quorumSuffices = cluster.quorate || cluster.noQuorumPolicy() == QuorumPolicy.IGNORE;
    FenceTarget target =
        new FenceTarget(
            node.isGuest(),
            node.isGuest() && isOnLostHost(cluster, node, asked),
            node.isRemoteNode(),
            node.online(),
            cluster.options().fencingEnabled,
            cluster.fencingAvailable(),
            quorumSuffices,
            cluster.options().fenceRemoteWithoutQuorum,
            !quorumSuffices && node.isRemoteNode() && hasOfflineHost(cluster, node));
    return !cluster.policies.ask(Phase.FENCE, target, CanBeFenced.class).isEmpty();
  }

  /** Returns whether the guest's launcher is active on an offline node that cannot be fenced. */
  private static boolean isOnLostHost(Cluster cluster, Node guest, Set<Node> asked) {
    asked.add(guest);
    for (Node host : guest.connection().launcher().seen.activeOn) {
      if (!host.online() && !asked.contains(host) && !of(cluster, host, asked)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether any node that could run the connection is offline. That node might still hold
   * the connection.
   */
  private static boolean hasOfflineHost(Cluster cluster, Node remote) {
    if (remote.connection() == null) {
      return false;
    }
    for (Node host : cluster.nodes) {
      if (!host.online() && remote.connection().placement.allowed().contains(host)) {
        return true;
      }
    }
    return false;
  }
}
