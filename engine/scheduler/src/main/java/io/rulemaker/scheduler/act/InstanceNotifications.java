package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.Orderings;
import java.util.List;
import java.util.Map;

/**
 * Creates the notify actions of a clone's instances for one task (AC-51 steps 3 to 6).
 *
 * @param events the notification pseudo-actions of the task; the pre-notification actions are null
 *     if only post-notifications are sent
 * @param variables the notification variables passed to the instances
 */
record InstanceNotifications(
    Cluster cluster, Task task, NotificationEvents.Set events, Map<String, String> variables) {

  /**
   * Adds the notification variables to an instance's required start, stop, promote and demote
   * actions (AC-51 step 3).
   */
  void addNotifyVariables(Primitive primitive) {
    for (Action action : primitive.plan.actions) {
      if (action.required() && action.node() != null && Tasks.changesRole(action.task())) {
        action.meta.putAll(variables);
      }
    }
  }

  /** Creates the notify actions of an instance (AC-51 steps 4 to 6). */
  void create(Primitive primitive) {
    if (Tasks.deactivates(task)) {
      if (primitive.role() != Role.STOPPED) {
        Action stop = Actions.newest(primitive, Task.STOP, null);
        boolean staysActive = task == Task.DEMOTE || stop == null || !stop.required();
        for (Node node : List.copyOf(primitive.seen.activeOn)) {
          if (stop == null || !stop.pseudo() || !(node.unclean() || node.resetNeeded())) {
            create(primitive, node, true, staysActive);
          }
        }
      }
    } else if (primitive.nextRole() != Role.STOPPED && primitive.placement.assigned() != null) {
      Action start = Actions.newest(primitive, Task.START, null);
      if (start == null || !isUnreachable(start.node())) {
        boolean alreadyActive = task == Task.PROMOTE || start == null || !start.required();
        create(primitive, primitive.placement.assigned(), alreadyActive, true);
      }
    }
  }

  /**
   * Creates an instance's pre-notification if {@code before} is set, and its post-notification if
   * {@code after} is set.
   */
  private void create(Primitive primitive, Node node, boolean before, boolean after) {
    if (before && events.before() != null) {
      notify(primitive, node, "pre", events.before(), events.beforeDone());
    }
    if (after) {
      notify(primitive, node, "post", events.after(), events.afterDone());
      orderRecurringAfterNotify(primitive);
    }
  }

  /** Returns whether a node is reached through a connection whose start is not runnable. */
  private static boolean isUnreachable(Node node) {
    if (!RemoteConnections.hasConnection(node)) {
      return false;
    }
    Action start = Actions.newest(node.connection(), Task.START, null);
    return start != null && !start.runnable();
  }

  private void notify(Primitive primitive, Node node, String type, Action event, Action done) {
    if (!event.runnable() || !node.online()) {
      return;
    }
    String key = ActionKey.text(primitive.id, type + "_notify_" + task, 0);
    Action notification =
        ActionFactory.request(
            cluster, primitive, key, Task.NOTIFY.toString(), node, !event.required());
    event.meta.forEach(notification.meta::putIfAbsent);
    notification.meta.putAll(variables);
    Orderings.link(event, notification, Kind.ORDER);
    Orderings.link(notification, done, Kind.ORDER);
  }

  /** Orders recurring operations after the post-notifications have completed (AC-51 step 6). */
  private void orderRecurringAfterNotify(Primitive primitive) {
    for (Action action : primitive.plan.actions) {
      if (action.intervalMs > 0 && !action.is(Task.CANCEL)) {
        Orderings.link(events.afterDone(), action, Kind.ORDER);
      }
    }
  }
}
