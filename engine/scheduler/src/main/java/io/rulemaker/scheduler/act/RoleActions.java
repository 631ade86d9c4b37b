package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.Unfencing;
import java.util.List;

/** Creates the actions for one step of a primitive's role change (AC-18 to AC-22). */
final class RoleActions {
  private final Cluster cluster;
  private final Primitive resource;

  /** Whether the steps being created are part of a restart (AC-15). */
  boolean restarting;

  RoleActions(Cluster cluster, Primitive resource) {
    this.cluster = cluster;
    this.resource = resource;
  }

  void perform(Task task, boolean optional) {
    switch (task) {
      case START -> start(optional);
      case STOP -> stop(optional);
      case PROMOTE -> promote(optional);
      case DEMOTE -> demote(optional);
      default -> throw new IllegalArgumentException("not a role change: " + task);
    }
  }

  private void stop(boolean optional) {
    Node target = resource.migrationTarget();
    for (Node node : List.copyOf(resource.seen.activeOn)) {
      if (isExpected(node) || (node == target && node == resource.placement.assigned())) {
        continue;
      }
      Action stop =
          ActionFactory.request(cluster, resource, Task.STOP, node, optional && target == null);
      if (resource.placement.assigned() == null) {
        stop.explain("node availability");
      } else if (restarting && resource.plan.hasUnexpectedStop()) {
        stop.explain("being multiply active");
      }
      if (!resource.isManaged()) {
        stop.forbid();
      }
      Unfencing.orderWithUnfencing(cluster, resource, stop);
    }
  }

  private void start(boolean optional) {
    Action start =
        ActionFactory.request(cluster, resource, Task.START, resource.placement.assigned(), true);
    Unfencing.orderWithUnfencing(cluster, resource, start);
    start.requireIf(start.runnable() && !optional);
    if (isExpected(start.node())) {
      start.makePseudo();
    }
  }

  private void promote(boolean optional) {
    Node node = resource.placement.assigned();
    for (Action start : Actions.withTask(resource, Task.START, node)) {
      if (!start.runnable()) {
        Actions.withTask(resource, Task.PROMOTE, node).forEach(Action::forbid);
        return;
      }
    }
    Action promote = ActionFactory.request(cluster, resource, Task.PROMOTE, node, optional);
    if (isExpected(node)) {
      promote.makePseudo();
    }
  }

  private void demote(boolean optional) {
    for (Node node : List.copyOf(resource.seen.activeOn)) {
      if (!isExpected(node)) {
        ActionFactory.request(cluster, resource, Task.DEMOTE, node, optional);
      }
    }
  }

  /**
   * Returns whether {@code multiple-active=stop_unexpected} keeps the resource running on this node
   * while stopping it on all other nodes (AC-22).
   */
  private boolean isExpected(Node node) {
    return resource.plan.hasUnexpectedStop()
        && restarting
        && resource.nextRole().above(Role.STOPPED)
        && node != null
        && node == resource.placement.assigned();
  }
}
