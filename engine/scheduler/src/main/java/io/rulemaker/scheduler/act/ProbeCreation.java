package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.FenceRequests;
import io.rulemaker.scheduler.request.Orderings;
import java.util.IdentityHashMap;
import java.util.Map;

/** Probes every resource on every node where its state is unknown (AC-35 to AC-39, CL-42). */
final class ProbeCreation {
  private final Cluster cluster;
  private final PrimitiveProbes primitives;
  private final Map<Clone, ProbedInstances> instances = new IdentityHashMap<>();

  private ProbeCreation(Cluster cluster) {
    this.cluster = cluster;
    this.primitives = new PrimitiveProbes(cluster);
  }

  /** Creates all probes, node by node, and in resource order on each node. */
  static void create(Cluster cluster) {
    ProbeCreation probes = new ProbeCreation(cluster);
    for (Node node : cluster.nodes) {
      if (!node.online()) {
        probes.fenceIfUnreachable(node);
      } else if (!node.unclean() && !probes.forbidden(node)) {
        for (Resource resource : cluster.resources) {
          probes.probe(resource, node);
        }
      }
    }
  }

  /**
   * Returns whether probes are disabled on a node. This is possible only for a remote or guest node
   * with recorded history.
   */
  private boolean forbidden(Node node) {
    String discovery = node.attribute("resource-discovery-enabled");
    return node.remote
        && node.historyRead()
        && discovery != null
        && !Booleans.isTrue(discovery)
        && (node.isGuest() || cluster.options().fencingEnabled);
  }

  private void fenceIfUnreachable(Node node) {
    if (node.isRemoteNode() && ConnectionStates.state(node) == ConnectionStates.State.FAILED) {
      FenceRequests.request(cluster, node, "the connection is unrecoverable", false);
    }
  }

  /** Probes a resource on a node and returns whether a probe was created. */
  private boolean probe(Resource resource, Node node) {
    if (resource instanceof Primitive primitive) {
      return primitives.probe(primitive, node);
    } else if (resource instanceof Group group) {
      boolean any = false;
      for (Primitive member : group.members) {
        any |= primitives.probe(member, node);
      }
      return any;
    } else if (resource instanceof Clone clone) {
      return probeInstances(clone, node);
    }
    probeReplicas((Bundle) resource, node);
    return false;
  }

  private boolean probeInstances(Clone clone, Node node) {
    if (clone.placement.exclusiveDiscovery()
        && (!clone.placement.allowed().contains(node)
            || clone.placement.allowed().discovery(node) != Discovery.EXCLUSIVE)) {
      clone.plan.excludeFromProbing(node);
      return false;
    }
    ProbedInstances candidates = instances.get(clone);
    if (candidates == null) {
      candidates = new ProbedInstances(clone);
      instances.put(clone, candidates);
    }
    if (!clone.isUnique()) {
      Resource instance = candidates.on(node);
      return instance != null && probe(instance, node);
    }
    boolean any = false;
    for (Resource instance : clone.instances) {
      any |= probe(instance, node);
    }
    return any;
  }

  /**
   * Probes the parts of a bundle under the usual conditions, and orders those probes relative to
   * the other parts (BR-21).
   */
  private void probeReplicas(Bundle bundle, Node node) {
    for (Bundle.Replica replica : bundle.replicas) {
      if (replica.address() != null) {
        primitives.probe(replica.address(), node);
      }
      if (replica.instance() != null && replica.node() == node) {
        primitives.probe(replica.instance(), node);
      }
      if (primitives.probe(replica.container(), node) && bundle.settings().replicasPerHost() == 1) {
        orderOtherContainersAfterProbe(bundle, replica, node);
      }
      if (replica.connection() != null && primitives.probe(replica.connection(), node)) {
        Orderings.store(
            cluster,
            replica.container(),
            Task.START,
            Actions.newest(replica.connection(), Task.MONITOR, node),
            Kind.REMOTE_PROBE);
      }
    }
  }

  private void orderOtherContainersAfterProbe(Bundle bundle, Bundle.Replica probed, Node node) {
    for (Bundle.Replica other : bundle.replicas) {
      if (other != probed) {
        Orderings.store(
            cluster,
            Actions.newest(probed.container(), Task.MONITOR, node),
            other.container(),
            Task.START,
            Kind.ORDER | Kind.SAME_NODE);
      }
    }
  }
}
