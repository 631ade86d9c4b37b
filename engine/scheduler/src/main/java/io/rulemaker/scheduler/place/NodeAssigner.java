package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;

/** Records and reverts the assignment of primitives to nodes (PL-41). */
final class NodeAssigner {
  private static final String EXPECTED_RESULT = "op_target_rc";
  private static final String NOT_RUNNING = "7";

  private NodeAssigner() {}

  /** Assigns a primitive to a node with the given score, replacing any previous assignment. */
  static void place(Primitive resource, Node node, int score) {
    release(resource);
    resource.placement.assign(node, score);
    node.adjustAssignedCount(1);
    Capacity.take(node, resource);
  }

  /**
   * Records that no node was chosen for a primitive, so that it will be stopped.
   *
   * @param last false for a tentative assignment, which must not change the next role or any action
   */
  static void assignToNoNode(Primitive resource, boolean last) {
    release(resource);
    resource.placement.decide();
    if (last) {
      resource.placement.setNextRole(Role.STOPPED);
      updateActionsForStop(resource);
    }
  }

  /** Reverts the assignment of a resource and all its descendants. */
  static void release(Resource resource) {
    if (resource instanceof Primitive primitive) {
      Node node = primitive.placement.assigned();
      if (node != null) {
        node.adjustAssignedCount(-1);
        Capacity.release(node, primitive);
      }
    } else {
      resource.children().forEach(NodeAssigner::release);
    }
    resource.placement.release();
  }

  /**
   * Updates the actions of a resource that will stop. Stops become required. Starts, and recurring
   * operations that expect a running resource, become unrunnable.
   */
  private static void updateActionsForStop(Primitive resource) {
    for (Action action : resource.plan.actions) {
      if (action.is(Task.STOP)) {
        action.require();
      } else if (action.is(Task.START)) {
        action.forbid();
      } else if (action.intervalMs > 0 && !NOT_RUNNING.equals(action.meta.get(EXPECTED_RESULT))) {
        action.forbid();
      }
    }
  }
}
