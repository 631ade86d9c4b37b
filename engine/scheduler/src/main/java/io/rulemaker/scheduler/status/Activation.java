package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.MultipleActive;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;

/** Marks resources as active on nodes (ST-53). */
final class Activation {

  private Activation() {}

  /**
   * Marks a resource and its ancestors as active on a node.
   *
   * @param failed whether the resource failed there
   */
  static void activate(Cluster cluster, Resource resource, Node node, boolean failed) {
    for (Resource ancestor = resource; ancestor != null; ancestor = ancestor.parent) {
      if (ancestor.seen.activeOn.contains(node)) {
        return;
      }
      ancestor.seen.addActive(node);
      if (ancestor instanceof Primitive primitive) {
        markPrimitiveActive(primitive, node, failed);
      }
      if (!ancestor.isManaged()) {
        pinUnmanaged(cluster, ancestor, node);
        return;
      }
      if (ancestor instanceof Primitive && ancestor.isMultipleActive()) {
        resolveMultipleActive(cluster, ancestor);
      }
    }
  }

  private static void markPrimitiveActive(Primitive primitive, Node node, boolean failed) {
    node.active.add(primitive);
    addNodePriority(primitive, node, failed);
    if (node.maintenance()) {
      primitive.seen.enterMaintenance();
    }
  }

  /**
   * Adds a resource's priority to its node. A higher total gives the node an advantage in a fencing
   * race (F-24).
   */
  private static void addNodePriority(Primitive primitive, Node node, boolean failed) {
    int priority = primitive.config.priority();
    if (priority == 0 || failed) {
      return;
    }
    int weight = priority + (primitive.role() == Role.PROMOTED ? 1 : 0);
    node.addPriority(weight);
    if (node.isGuest()) {
      for (Node host : node.connection().launcher().seen.activeOn) {
        host.addPriority(weight);
      }
    }
  }

  /** Pins an unmanaged resource to its node and marks its ancestors as active there. */
  private static void pinUnmanaged(Cluster cluster, Resource resource, Node node) {
    NodeScores.add(cluster, resource, node, Score.INFINITY, "not_managed_default");
    for (Resource ancestor = resource.parent; ancestor != null; ancestor = ancestor.parent) {
      ancestor.seen.addActive(node);
    }
  }

  private static void resolveMultipleActive(Cluster cluster, Resource resource) {
    if (resource.config.multipleActive() == MultipleActive.STOP_ONLY) {
      NodeScores.banEverywhere(cluster, resource, "multiple-active");
    } else if (resource.config.multipleActive() == MultipleActive.BLOCK) {
      resource.seen.block();
      Resource parent = resource.parent;
      if ((parent instanceof Group || parent instanceof Bundle)
          && parent.config.multipleActive() == MultipleActive.BLOCK) {
        parent.children().forEach(child -> child.seen.block());
      }
    }
  }
}
