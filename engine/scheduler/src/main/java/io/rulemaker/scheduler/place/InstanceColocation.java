package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.InstancePairing.PairingBasis;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/** Applies colocations whose primary is a clone or a bundle (CL-24, CL-25, BR-16). */
record InstanceColocation(
    AssignmentRun run, ColocationEffects effects, PromotionEffects promotion) {

  void apply(Primitive dependent, Clone clone, Colocation by) {
    if (clone.config.promotable() && by.primaryRole() != Role.UNKNOWN) {
      if (!dependent.placement.decided()) {
        NodeTable before = run.tableForRecording(dependent);
        applyRole(dependent, clone, by);
        run.recordColocation(dependent, by, before, false);
        return;
      }
      if (by.dependentRole() == Role.PROMOTED) {
        promotion.applyClone(dependent, clone, by);
        return;
      }
    }
    if (isInterleaved(clone, by)) {
      applyPaired(dependent, clone, by);
    } else if (by.score() >= Score.INFINITY) {
      restrictToInstances(dependent, clone, Role.UNKNOWN, by);
    } else {
      for (Resource instance : clone.instances) {
        effects.apply(dependent, instance, by);
      }
    }
  }

  void apply(Primitive dependent, Bundle bundle, Colocation by) {
    if (by.interleaved()) {
      applyPaired(dependent, bundle, by);
    } else if (by.score() >= Score.INFINITY) {
      restrictToInstances(dependent, bundle, by.primaryRole(), by);
    } else {
      bundle.containers.forEach(container -> effects.apply(dependent, container, by));
    }
  }

  /** Colocates the dependent with the clone instance or bundle container that it is paired with. */
  private void applyPaired(Primitive dependent, Resource collective, Colocation by) {
    Resource pair =
        InstancePairing.instance(run.cluster, dependent, collective, PairingBasis.ASSIGNED);
    if (pair != null) {
      effects.apply(dependent, pair, by);
    } else if (by.score() >= Score.INFINITY) {
      NodeAssigner.assignToNoNode(dependent, true);
    }
  }

  /**
   * Colocates the dependent with the clone instances that have the required role, after roles have
   * been chosen (CL-25). A mandatory colocation restricts the dependent to the nodes of those
   * instances, regardless of {@code node-attribute}.
   */
  private void applyRole(Primitive dependent, Clone clone, Colocation by) {
    boolean mandatory = by.score() >= Score.INFINITY;
    if (mandatory && by.dependentRole() == Role.PROMOTED && by.primaryRole() == Role.PROMOTED) {
      return;
    }
    NodeTable table = dependent.placement.allowed();
    Set<Node> hosts = new HashSet<>();
    for (Resource instance : clone.instances) {
      Node host = Instances.onlyAssigned(instance);
      if (host == null || Instances.nextRole(instance) != by.primaryRole()) {
        continue;
      }
      if (!mandatory) {
        addColocatedScore(instance, host, dependent, by);
      } else if (table.contains(host)) {
        table.add(host, Instances.firstAssigned(instance).placement.assignedScore());
        hosts.add(host);
      }
    }
    if (mandatory) {
      banElsewhere(table, hosts);
    }
  }

  private void addColocatedScore(Resource instance, Node host, Primitive dependent, Colocation by) {
    NodeTable table = dependent.placement.allowed();
    Predicate<Node> same = run.attributes.sameValue(instance, host, dependent, by.attribute());
    for (Node node : table) {
      if (same.test(node)) {
        table.add(node, by.score());
      }
    }
  }

  /**
   * Returns whether instances are paired: the policies interleave them, and both resources allow
   * the same number of instances per node.
   */
  private boolean isInterleaved(Clone clone, Colocation by) {
    Resource dependent = by.dependent();
    if (!by.interleaved()) {
      return false;
    }
    int perNode = dependent.maxInstancesPerNode();
    if (perNode != clone.settings.nodeMax() && run.isFirstReport("interleave " + by.id())) {
      run.cluster.error(
          Code.CONFLICTING_SETTINGS,
          null,
          "colocation '%s' cannot interleave '%s' with '%s': they allow %s and %s instances per node"
              .formatted(by.id(), dependent.id, clone.id, perNode, clone.settings.nodeMax()),
          "set the same clone-node-max on both clones");
    }
    return perNode == clone.settings.nodeMax();
  }

  /**
   * Bans the dependent from nodes that have no unblocked instance of the primary. If {@code role}
   * is PROMOTED, only promoted instances count.
   */
  private void restrictToInstances(
      Primitive dependent, Resource primary, Role role, Colocation by) {
    Set<Node> nodes = new HashSet<>();
    for (Resource instance : primary.parts()) {
      if (!Instances.isBlocked(instance)
          && (role != Role.PROMOTED || Instances.nextRole(instance) == role)) {
        nodes.add(Instances.onlyAssigned(instance));
      }
    }
    NodeTable before = run.tableForRecording(dependent);
    banElsewhere(dependent.placement.allowed(), nodes);
    run.recordColocation(dependent, by, before, false);
  }

  private static void banElsewhere(NodeTable table, Set<Node> except) {
    for (Node node : table) {
      if (!except.contains(node)) {
        table.add(node, -Score.INFINITY);
      }
    }
  }
}
