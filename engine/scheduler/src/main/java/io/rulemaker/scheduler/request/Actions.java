package io.rulemaker.scheduler.request;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.KeyedActions;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

/**
 * Looks up a resource's actions. An action without a node matches any node (AC-2). The lookups use
 * the indexes of {@link KeyedActions}, because a resource may have an action on each of a thousand
 * nodes.
 */
public final class Actions {
  private Actions() {}

  /**
   * Returns the resource's non-recurring actions for a task on a node, oldest first. A null node
   * matches all nodes.
   */
  public static List<Action> withTask(Resource resource, Task task, Node node) {
    KeyedActions keyed = resource.plan.oneTime(task);
    if (keyed == null) {
      return List.of();
    }
    return node == null ? keyed.list() : keyed.matching(node);
  }

  /**
   * Returns the newest action for a task on a node, or null if there is none. A null node matches
   * all nodes.
   */
  public static Action newest(Resource resource, Task task, Node node) {
    List<Action> found = withTask(resource, task, node);
    return found.isEmpty() ? null : found.get(found.size() - 1);
  }

  /**
   * Returns the oldest action for a task on a node, or null if there is none. A null node matches
   * all nodes.
   */
  public static Action oldest(Resource resource, Task task, Node node) {
    List<Action> found = withTask(resource, task, node);
    return found.isEmpty() ? null : found.get(0);
  }
}
