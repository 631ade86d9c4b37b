package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.KeyedActions;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Maps a collective's action to its completion event, such as {@code start} to {@code running}.
 * Other resources wait for the completion event (OG-23, CL-39). Results are cached, because no
 * actions are created in this phase.
 */
final class CompletionEvents {
  private final Map<Action, Action> known = new IdentityHashMap<>();

  /** Returns the action that other resources wait for, which may be the action itself. */
  Action of(Action action) {
    return action.isCollective() ? known.computeIfAbsent(action, CompletionEvents::find) : action;
  }

  private static Action find(Action action) {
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
