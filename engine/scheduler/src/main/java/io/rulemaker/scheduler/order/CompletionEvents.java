package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.KeyedActions;
import io.rulemaker.scheduler.model.Resource;

/**
 * Maps a collective's action to its completion event, such as {@code start} to {@code running},
 * which is what other resources wait for (OG-23, CL-39). Results are cached, since no actions are
 * created in this phase.
 */
final class CompletionEvents {
  private final Action[] known;

  CompletionEvents(Cluster cluster) {
    known = new Action[cluster.actions.size() + 1];
  }

  /**
   * Returns the action that other resources wait for instead of this one, or the action itself if
   * there is none.
   */
  Action of(Action action) {
    if (action.resource == null || !action.resource.isCollective()) {
      return action;
    }
    Action completion = known[action.id];
    if (completion == null) {
      completion = find(action);
      known[action.id] = completion;
    }
    return completion;
  }

  private static Action find(Action action) {
    if (action.intervalMs > 0 || Tasks.isNotification(action.task())) {
      return action;
    }
    Task completed = Tasks.completed(action.task());
    if (completed == null) {
      return action;
    }
    Resource resource = action.resource;
    String prefix = notifies(resource) ? "confirmed-post_notify_" : "";
    KeyedActions found = resource.plan.keyed(ActionKey.text(resource.id, prefix + completed, 0));
    return found == null || found.newest() == null ? action : found.newest();
  }

  private static boolean notifies(Resource resource) {
    return resource.notifies()
        && (resource instanceof Clone
            || resource instanceof Bundle
            || resource.enclosingBundle() != null);
  }
}
