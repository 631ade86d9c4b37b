package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Actions;
import java.util.List;

/**
 * Creates the pseudo-actions that mark the beginning and end of the operations of a clone or of a
 * bundle's containers (CL-37).
 */
final class CloneActions {
  private final Cluster cluster;
  private final Resource collective;

  private CloneActions(Cluster cluster, Resource collective) {
    this.cluster = cluster;
    this.collective = collective;
  }

  /** Creates the actions of a clone and its instances, and its notifications. */
  static void create(Cluster cluster, Clone clone) {
    for (Resource instance : List.copyOf(clone.instances)) {
      ResourceActions.create(cluster, instance);
    }
    CloneActions events = new CloneActions(cluster, clone);
    events.createStartAndStop(clone.instances);
    NotificationEvents notifications =
        clone.notifies() ? new NotificationEvents(cluster, clone) : null;
    if (notifications != null) {
      notifications.addForStartAndStop();
    }
    if (!clone.config.promotable()) {
      return;
    }
    events.pair(Task.PROMOTE, Task.PROMOTED, !anyRequired(clone, Task.PROMOTE));
    if (notifications != null) {
      notifications.addForPromote();
    }
    events.pair(Task.DEMOTE, Task.DEMOTED, !anyRequired(clone, Task.DEMOTE));
    if (notifications != null) {
      notifications.addForDemote();
    }
  }

  /**
   * Creates the start, running, stop and stopped pseudo-actions of a collective resource, based on
   * the actions of its instances.
   */
  static void createStartAndStop(
      Cluster cluster, Resource collective, List<? extends Resource> instances) {
    new CloneActions(cluster, collective).createStartAndStop(instances);
  }

  /**
   * Creates the promote, promoted, demote and demoted pseudo-actions of a bundle, all optional
   * (BR-19).
   */
  static void createPromoteAndDemote(Cluster cluster, Resource collective) {
    CloneActions events = new CloneActions(cluster, collective);
    events.pair(Task.PROMOTE, Task.PROMOTED, true);
    events.pair(Task.DEMOTE, Task.DEMOTED, true);
  }

  private void createStartAndStop(List<? extends Resource> instances) {
    InstanceActivity activity = InstanceActivity.of(instances);
    Action running = pair(Task.START, Task.RUNNING, !activity.starting());
    if (!activity.active() && !activity.starting()) {
      running.forbid();
    }
    pair(Task.STOP, Task.STOPPED, !activity.stopping());
    if (!activity.restarting()) {
      Actions.oldest(collective, Task.STOP, null).allowMigration();
    }
  }

  /** Creates the pseudo-actions for a task and its completion, and returns the completion. */
  private Action pair(Task task, Task completion, boolean optional) {
    event(task, optional);
    return event(completion, optional);
  }

  private Action event(Task task, boolean optional) {
    Action action = ActionFactory.pseudo(cluster, collective, task);
    action.requireIf(!optional);
    return action;
  }

  private static boolean anyRequired(Resource resource, Task task) {
    if (resource instanceof Primitive) {
      for (Action action : Actions.withTask(resource, task, null)) {
        if (action.required()) {
          return true;
        }
      }
      return false;
    }
    for (Resource child : resource.children()) {
      if (anyRequired(child, task)) {
        return true;
      }
    }
    return false;
  }
}
