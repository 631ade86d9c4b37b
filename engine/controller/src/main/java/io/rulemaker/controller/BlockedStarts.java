package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.transition.ActionHead;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Removes the actions that follow a blocked start. If a colocation blocks a start or promotion, the
 * graph omits it, but can keep its monitor and the starts that are ordered after it, as Pacemaker's
 * does (OG-19). They can never run, and would be mistaken for a dependency cycle.
 */
final class BlockedStarts {
  private static final Set<Task> ACTIVATION =
      Set.of(
          Task.START,
          Task.RUNNING,
          Task.PROMOTE,
          Task.PROMOTED,
          Task.MONITOR,
          Task.NOTIFY,
          Task.NOTIFIED);

  private BlockedStarts() {}

  static void removeFrom(GraphEditor graph) {
    Predicate<ActionHead> blocked =
        input -> !graph.contains(input) && ACTIVATION.contains(Task.of(input.task()));
    boolean changed = true;
    while (changed) {
      changed =
          graph.removeIf(
              each ->
                  each.inputs().stream().anyMatch(blocked)
                      && ACTIVATION.contains(each.action().type())
                      && !each.action().isProbe());
    }
  }
}
