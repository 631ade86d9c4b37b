package io.rulemaker.scheduler.order;

import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the newest actions of a collective's children that have the same task as an action of the
 * collective. Results are cached per action, since no actions are created while flags propagate.
 */
final class ChildActions {
  private final Map<Action, List<Action>> known = new IdentityHashMap<>();

  /**
   * Returns the children's actions in child order, skipping children that have no such action.
   *
   * @param node restricts the result to actions on this node or without a node; null for any node
   */
  List<Action> of(Action action, Node node) {
    if (action.resource == null) {
      return List.of();
    }
    return node == null
        ? known.computeIfAbsent(action, absent -> find(action, null))
        : find(action, node);
  }

  private static List<Action> find(Action action, Node node) {
    List<? extends Resource> parts = Tasks.parts(action.resource);
    boolean primitives = !parts.isEmpty() && parts.get(0) instanceof Primitive;
    if (primitives && Tasks.atomic(action.task()) != action.task()) {
      // Only collectives have completion events.
      return List.of();
    }
    List<Action> found = new ArrayList<>(parts.size());
    for (Resource part : parts) {
      Action newest = Tasks.newest(part, action.task(), node);
      if (newest != null) {
        found.add(newest);
      }
    }
    return found;
  }
}
