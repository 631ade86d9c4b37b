package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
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

  static void create(Cluster cluster) {
    ProbeCreation probes = new ProbeCreation(cluster);
    for (Node node : cluster.nodes) {
      if (!node.online()) {
        probes.fenceIfUnreachable(node);
      } else if (!node.unclean() && !probes.isDiscoveryDisabled(node)) {
        for (Resource resource : cluster.resources) {
          probes.probe(resource, node);
        }
      }
    }
  }

  /**
   * Returns whether {@code resource-discovery-enabled} disables probes on a node. The attribute
   * applies only to a remote or guest node whose history has been read.
   */
  private boolean isDiscoveryDisabled(Node node) {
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

  private void probe(Resource resource, Node node) {
    if (resource instanceof Primitive primitive) {
      primitives.probe(primitive, node);
    } else if (resource instanceof Group group) {
      group.members.forEach(member -> primitives.probe(member, node));
    } else if (resource instanceof Clone clone) {
      probeInstances(clone, node);
    } else {
      probeReplicas((Bundle) resource, node);
    }
  }

  private void probeInstances(Clone clone, Node node) {
    if (clone.placement.exclusiveDiscovery()
        && (!clone.placement.allowed().contains(node)
            || clone.placement.allowed().discovery(node) != Discovery.EXCLUSIVE)) {
      clone.plan.excludeFromProbing(node);
      return;
    }
    ProbedInstances candidates = instances.computeIfAbsent(clone, ProbedInstances::new);
    if (clone.isUnique()) {
      clone.instances.forEach(instance -> probe(instance, node));
    } else {
      probe(candidates.on(node), node);
    }
  }

  /** Probes a bundle's replicas and orders the probes relative to the container starts (BR-21). */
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
        Action probe = Actions.newest(replica.connection(), Task.MONITOR, node);
        Orderings.store(cluster, replica.container(), Task.START, probe, Kind.REMOTE_PROBE);
      }
    }
  }

  private void orderOtherContainersAfterProbe(Bundle bundle, Bundle.Replica probed, Node node) {
    Action probe = Actions.newest(probed.container(), Task.MONITOR, node);
    for (Bundle.Replica other : bundle.replicas) {
      if (other != probed) {
        Orderings.store(cluster, probe, other.container(), Task.START, Kind.ORDER | Kind.SAME_NODE);
      }
    }
  }
}
