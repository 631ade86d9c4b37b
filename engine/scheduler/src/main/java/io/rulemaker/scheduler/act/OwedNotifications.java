package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.act.NotificationVariables.Entry;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.status.Obligations;
import io.rulemaker.scheduler.status.Obligations.Notification;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Creates the post-notifications that earlier decisions did not deliver. They precede all other
 * notifications of their clone, and so all its actions.
 */
record OwedNotifications(Cluster cluster, Clone resource) {
  /** The tasks in the order in which a transition announces them. */
  private static final List<Task> TASKS = List.of(Task.DEMOTE, Task.STOP, Task.START, Task.PROMOTE);

  void create() {
    for (Primitive receiver : resource.primitives()) {
      Node node = receiver.currentNode();
      if (node != null
          && node.isOnlineAndClean()
          && receiver.isManaged()
          && !receiver.hasFailed()) {
        create(receiver, node);
      }
    }
  }

  private void create(Primitive receiver, Node node) {
    List<Notification> owed =
        Obligations.of(cluster).get(Obligations.Attribute.NOTIFICATIONS, receiver, node).stream()
            .map(Notification::parse)
            .toList();
    Action last = null;
    for (Task task : owed.isEmpty() ? List.<Task>of() : TASKS) {
      List<Entry> completed = completed(receiver, task, owed);
      if (!completed.isEmpty()) {
        Action next = notify(receiver, node, task, completed);
        if (last != null) {
          Orderings.link(last, next, Kind.ORDER);
        }
        last = next;
      }
    }
    for (Task task : last == null ? List.<Task>of() : TASKS) {
      NotificationEvents.Set events = NotificationEvents.of(resource, task);
      if (events != null) {
        Orderings.link(last, events.before(), Kind.ORDER);
      }
    }
  }

  /** Returns the instances that have completed a task, unless they have since left that state. */
  private List<Entry> completed(Primitive receiver, Task task, List<Notification> owed) {
    String id = InstanceIds.stripInstanceNumber(receiver.id);
    List<Primitive> peers =
        resource.primitives().stream()
            .filter(each -> InstanceIds.stripInstanceNumber(each.id).equals(id))
            .toList();
    Iterator<Primitive> inactive = peers.stream().filter(each -> !each.seen.active()).iterator();
    List<Entry> entries = new ArrayList<>();
    for (Notification notification : owed) {
      Node node = notification.task() == task ? cluster.nodes.named(notification.node()) : null;
      Primitive there =
          peers.stream().filter(each -> each.seen.activeOn.contains(node)).findFirst().orElse(null);
      boolean promoted = there != null && there.role() == Role.PROMOTED;
      boolean holds =
          switch (task) {
            case START -> there != null;
            case STOP -> there == null;
            default -> promoted == (task == Task.PROMOTE);
          };
      if (node != null && holds && (there != null || inactive.hasNext())) {
        entries.add(new Entry(there != null ? there : inactive.next(), node));
      }
    }
    return entries;
  }

  private Action notify(Primitive receiver, Node node, Task task, List<Entry> completed) {
    String key = ActionKey.text(receiver.id, "owed_post_notify_" + task, 0);
    Action action =
        ActionFactory.request(cluster, receiver, key, Task.NOTIFY.toString(), node, false);
    action.meta.put("notify_key_type", "post");
    action.meta.put("notify_key_operation", Tasks.completed(task).toString());
    action.meta.put("notify_type", "post");
    action.meta.put("notify_operation", task.toString());
    action.meta.putAll(new NotificationVariables(cluster, resource, task, completed).texts());
    return action;
  }
}
