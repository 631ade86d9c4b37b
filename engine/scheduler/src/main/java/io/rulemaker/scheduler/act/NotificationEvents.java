package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.request.Orderings;

/**
 * Creates the pseudo-actions that mark the beginning and end of a clone's notifications (AC-50).
 */
final class NotificationEvents {
  private final Cluster cluster;
  private final Clone clone;
  private Set start;
  private Set stop;
  private Set promote;

  /** The four notification pseudo-actions of one task. */
  record Set(Action before, Action beforeDone, Action after, Action afterDone) {
    void require() {
      before.require();
      beforeDone.require();
      after.require();
      afterDone.require();
    }
  }

  NotificationEvents(Cluster cluster, Clone clone) {
    this.cluster = cluster;
    this.clone = clone;
  }

  /** Returns the notification pseudo-actions of a clone's task, or null if there are none. */
  static Set of(Clone clone, Task task) {
    Task completion = Tasks.completed(task);
    Action before = find(clone, "pre_notify_" + task);
    return before == null
        ? null
        : new Set(
            before,
            find(clone, "confirmed-pre_notify_" + task),
            find(clone, "post_notify_" + completion),
            find(clone, "confirmed-post_notify_" + completion));
  }

  private static Action find(Clone clone, String notification) {
    var known = clone.plan.keyed(ActionKey.text(clone.id, notification, 0));
    return known == null ? null : known.oldest();
  }

  void addForStartAndStop() {
    start = add(Task.START);
    stop = add(Task.STOP);
    Orderings.link(stop.afterDone, start.before, Kind.ORDER);
  }

  void addForPromote() {
    promote = add(Task.PROMOTE);
    Orderings.link(stop.afterDone, promote.before, Kind.ORDER);
    Orderings.link(start.afterDone, promote.before, Kind.ORDER);
  }

  void addForDemote() {
    Set demote = add(Task.DEMOTE);
    Orderings.link(demote.afterDone, promote.before, Kind.ORDER);
    Orderings.link(demote.afterDone, start.before, Kind.ORDER);
    Orderings.link(demote.afterDone, stop.before, Kind.ORDER);
  }

  private Set add(Task task) {
    Action action = Actions.oldest(clone, task, null);
    Action before = event(cluster, clone, "pre", task, action);
    Action beforeDone = event(cluster, clone, "confirmed-pre", task, action);
    Orderings.link(before, beforeDone, Kind.ORDER);
    Orderings.link(beforeDone, action, Kind.ORDER);
    Set post = after(cluster, clone, task, Actions.oldest(clone, Tasks.completed(task), null));
    Orderings.link(beforeDone, post.after, Kind.ORDER);
    return new Set(before, beforeDone, post.after, post.afterDone);
  }

  /**
   * Creates only the post-notification pseudo-actions of a task, ordered after {@code completed}.
   */
  static Set after(Cluster cluster, Resource resource, Task task, Action completed) {
    Action after = event(cluster, resource, "post", task, completed);
    Action afterDone = event(cluster, resource, "confirmed-post", task, completed);
    if (!completed.runnable()) {
      after.forbid();
      afterDone.forbid();
    }
    Orderings.link(completed, after, Kind.FORCE);
    Orderings.link(after, afterDone, Kind.FORCE);
    return new Set(null, null, after, afterDone);
  }

  private static Action event(
      Cluster cluster, Resource resource, String type, Task announced, Action about) {
    String key = ActionKey.text(resource.id, type + "_notify_" + about.task(), 0);
    Task task = type.startsWith("confirmed-") ? Task.NOTIFIED : Task.NOTIFY;
    Action event = ActionFactory.pseudo(cluster, resource, key, task.toString());
    event.requireIf(about.required());
    event.meta.put("notify_key_type", type);
    event.meta.put("notify_key_operation", about.task().toString());
    event.meta.put("notify_type", type.replace("confirmed-", ""));
    event.meta.put("notify_operation", announced.toString());
    return event;
  }
}
