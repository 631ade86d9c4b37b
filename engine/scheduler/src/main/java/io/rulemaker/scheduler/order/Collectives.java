package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.KeyedActions;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.place.Instances;
import java.util.ArrayList;
import java.util.List;

/** Relates the actions of a group, clone or bundle to those of its children. */
final class Collectives {
  private Collectives() {}

  /** Returns an action's task or, for a notification, the task that it announces. */
  static Task subject(Action action) {
    String about =
        Tasks.isNotification(action.task()) ? action.meta.get("notify_key_operation") : null;
    return about == null ? action.task() : Task.of(about);
  }

  /**
   * Returns the newest non-recurring action for a task on a node, or null if there is none. A null
   * node matches all nodes.
   */
  static Action newest(Resource resource, Task task, Node node) {
    KeyedActions keyed = resource.plan.oneTime(task);
    return keyed == null ? null : keyed.newestOn(node);
  }

  /** Returns {@link #newest} for each resource that has such an action. */
  static List<Action> newestOfEach(List<? extends Resource> resources, Task task, Node node) {
    List<Action> found = new ArrayList<>(resources.size());
    for (Resource resource : resources) {
      Action newest = newest(resource, task, node);
      if (newest != null) {
        found.add(newest);
      }
    }
    return found;
  }

  /** Returns whether two actions belong to interleaved clones or bundles (OG-29). */
  static boolean isInterleaved(Action first, Action then) {
    if (first.resource == then.resource || !hasInstances(first) || !hasInstances(then)) {
      return false;
    }
    boolean down = then.key.endsWith("_stop_0") || then.key.endsWith("_demote_0");
    return (down ? first : then).resource.plan.isInterleaved();
  }

  static boolean hasInstances(Action action) {
    return action.resource != null && action.resource.hasInstances();
  }

  /**
   * Returns an action's node. For a group's start, returns the node shared by the group's members,
   * if there is one (OG-25.1).
   */
  static Node node(Action action) {
    boolean startsGroup = action.resource instanceof Group && action.is(Task.START);
    Node ofMembers = startsGroup ? Instances.onlyAssigned(action.resource) : null;
    return ofMembers == null ? action.node() : ofMembers;
  }

  /**
   * Maps a collective's action to its completion event, such as {@code start} to {@code running}.
   * Other resources wait for the completion event (OG-23, CL-39). Results are cached, because no
   * actions are created in this phase.
   */
  static Action completion(Action action) {
    Task completed = Tasks.completed(action.task());
    if (completed == null || action.intervalMs > 0) {
      return action;
    }
    Resource resource = action.resource;
    String prefix = notifies(resource) ? "confirmed-post_notify_" : "";
    KeyedActions found = resource.plan.keyed(ActionKey.text(resource.id, prefix + completed, 0));
    Action newest = found == null ? null : found.newestOn(null);
    return newest == null ? action : newest;
  }

  private static boolean notifies(Resource resource) {
    return resource.notifies() && (resource.hasInstances() || resource.enclosingBundle() != null);
  }
}
