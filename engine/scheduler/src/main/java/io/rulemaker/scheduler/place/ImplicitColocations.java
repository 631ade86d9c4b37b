package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.relate.MemberColocation;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Adds the colocations and bans that the resource structure implies (PL-17, PL-26). */
public final class ImplicitColocations {
  /** The colocation score of a bundle replica's connection with its container. */
  private static final int BUNDLE_CONNECTION = 10_000;

  private final Cluster cluster;

  private ImplicitColocations(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Adds the constraints implied by one resource, but not those of its children. */
  public static void add(Cluster cluster, Resource resource) {
    ImplicitColocations implied = new ImplicitColocations(cluster);
    if (resource instanceof Primitive primitive) {
      implied.addPrimitive(primitive);
    } else if (resource instanceof Group group) {
      implied.addGroup(group);
    } else if (resource instanceof Bundle bundle) {
      implied.addBundle(bundle);
    }
  }

  /**
   * Adds the constraints implied by a primitive. Fence devices and connections must run on a full
   * cluster node. A launched resource runs on the same node as its launcher, or on the launcher's
   * guest node if the launcher defines one.
   */
  private void addPrimitive(Primitive primitive) {
    if (!primitive.isManaged()) {
      return;
    }
    boolean connection = primitive.connectsTo() != null;
    if (connection || primitive.config.fenceDevice()) {
      ban(primitive, ImplicitColocations::isConnected);
    }
    Resource launcher = primitive.launcher();
    if (launcher == null) {
      return;
    }
    Node inside = launchedNode(launcher);
    if (!connection && inside != null) {
      ban(primitive, node -> node != inside);
    } else if (!connection) {
      colocate(launcher, primitive, Score.INFINITY);
    } else if (primitive.enclosingBundle() != null) {
      // The colocation is optional because the replica's container may run on a remote node.
      colocate(launcher, primitive, BUNDLE_CONNECTION);
    } else {
      // Keep the launcher off remote and guest nodes: a nested guest could not be fenced.
      ban(launcher, ImplicitColocations::isConnected);
      colocate(launcher, primitive, Score.INFINITY);
    }
  }

  private void colocate(Resource launcher, Primitive launched, int score) {
    ColocationLists.storeImplicit(
        cluster, "#resource-with-container", launched, launcher, score, true);
  }

  /**
   * Returns whether the node is an executor, or a remote, guest or bundle node with a connection
   * resource. Returns false for a leftover node entry whose connection was deleted.
   */
  private static boolean isConnected(Node node) {
    return node.isExecutor() || (node.remote && node.connection() != null);
  }

  /** Returns the node that the resource launches or connects to, or null if there is none. */
  private static Node launchedNode(Resource launcher) {
    if (launcher instanceof Primitive primitive && primitive.connectsTo() != null) {
      return primitive.connectsTo();
    }
    if (launcher.enclosingBundle() == null) {
      for (Resource launched : launcher.launched) {
        if (launched instanceof Primitive primitive && primitive.connectsTo() != null) {
          return primitive.connectsTo();
        }
      }
    }
    return null;
  }

  private void ban(Resource resource, Predicate<Node> where) {
    for (Node node : resource.placement.allowed()) {
      if (where.test(node)) {
        NodeScores.exclude(cluster, resource, node, "structure");
      }
    }
  }

  private void addGroup(Group group) {
    for (int i = 1; i < group.members.size(); i++) {
      List<Derivation> rules = new ArrayList<>();
      MemberColocation colocation = group.colocation(i, rules);
      if (colocation != null && colocation.score() != 0) {
        ColocationLists.storeImplicit(
            cluster,
            "#group-members",
            group.members.get(i),
            group.members.get(i - 1),
            colocation.score(),
            colocation.influence(),
            rules.get(0));
      }
    }
  }

  /**
   * Colocates each replica's address with its container, even if they are unmanaged (BR-20 row 6).
   */
  private void addBundle(Bundle bundle) {
    for (Bundle.Replica replica : bundle.replicas) {
      if (replica.address() != null) {
        ColocationLists.storeImplicit(
            cluster,
            "#ip-with-container",
            replica.address(),
            replica.container(),
            Score.INFINITY,
            true);
      }
    }
  }
}
