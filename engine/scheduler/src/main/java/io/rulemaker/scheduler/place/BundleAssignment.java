package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.StableMergeSort;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;

/**
 * Assigns the components of a bundle (BR-12). Every call repeats the assignment and reports the
 * scores again, but components that are already assigned keep their nodes.
 */
record BundleAssignment(AssignmentRun run) {
  private static final String NESTED = "#replica-remote-with-host-remote";

  void assign(Bundle bundle, Node prefer, boolean last) {
    boolean outermost = run.assigning.add(bundle);
    run.reportScores("pcmk__bundle_assign", bundle);
    StableMergeSort.sort(bundle.containers, new InstanceOrder(run, bundle));
    new InstancePlacement(run, bundle, bundle.replicas.size()).placeAll();
    for (Bundle.Replica replica : bundle.replicas) {
      assignReplica(bundle, replica, prefer, last);
    }
    if (bundle.inner() != null) {
      assignInner(bundle, last);
    }
    if (outermost) {
      run.assigning.remove(bundle);
    }
    bundle.placement.decide();
  }

  private void assignReplica(Bundle bundle, Bundle.Replica replica, Node prefer, boolean last) {
    if (replica.address() != null) {
      run.assign(replica.address(), prefer, last);
    }
    if (replica.connection() != null) {
      followHostConnection(replica);
      run.assign(replica.connection(), prefer, last);
    }
    if (replica.instance() != null) {
      restrictToBundleNode(replica.instance(), replica.node());
      Clone inner = bundle.inner();
      boolean outermost = run.assigning.add(inner);
      run.assign(replica.instance(), replica.node(), last);
      if (outermost) {
        run.assigning.remove(inner);
      }
    }
  }

  /**
   * If the container runs on a remote node, colocates the replica's connection with the remote
   * node's connection, because the container is reached through the remote node.
   */
  private void followHostConnection(Bundle.Replica replica) {
    Node host = replica.container().placement.assigned();
    if (host != null
        && host.remote
        && host.connection() != null
        && !replica.connection().placement.decided()) {
      ColocationLists.storeImplicit(
          run.cluster, NESTED, replica.connection(), host.connection(), Score.INFINITY, true);
    }
  }

  /**
   * Bans a replica's inner instance from every node except its own bundle node, where it gets a
   * score of INFINITY unless it has reached its migration threshold.
   */
  private void restrictToBundleNode(Primitive instance, Node own) {
    NodeTable table = instance.placement.allowed();
    for (Node node : table) {
      if (node != own) {
        table.put(node, -Score.INFINITY);
      } else if (!hasReachedFailureThreshold(instance, own)) {
        table.put(node, Score.INFINITY);
      }
    }
  }

  private boolean hasReachedFailureThreshold(Primitive instance, Node own) {
    for (NodeBan ban : run.cluster.placeConclusions.of(NodeBan.class)) {
      if (ban.source().equals(NodeBan.FAIL_LIMIT) && ban.node().equals(own.name)) {
        Resource failed = run.cluster.resource(ban.resource());
        if (failed == instance || (failed != null && failed.isAncestorOf(instance))) {
          return true;
        }
      }
    }
    return false;
  }

  private void assignInner(Bundle bundle, boolean last) {
    NodeTable table = bundle.inner().placement.allowed();
    for (Node node : table) {
      table.put(node, bundle.replicaOn(node) == null ? -Score.INFINITY : 0);
    }
    run.assign(bundle.inner(), null, last);
  }
}
