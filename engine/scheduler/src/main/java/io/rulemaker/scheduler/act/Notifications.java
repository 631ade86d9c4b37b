package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;
import java.util.List;
import java.util.Map;

/** Creates clone notifications (AC-50 to AC-53). */
public final class Notifications {
  private Notifications() {}

  /**
   * Creates the notifications of a clone's instances, once it is known which actions will be
   * executed (AC-51).
   */
  public static void createForInstances(Cluster cluster, Clone clone) {
    if (!clone.notifies()) {
      return;
    }
    NotificationVariables variables = new NotificationVariables(cluster, clone);
    List<Primitive> primitives = clone.primitives();
    for (Task task : new Task[] {Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE}) {
      NotificationEvents.Set events = NotificationEvents.of(clone, task);
      if (events == null) {
        continue;
      }
      boolean concerned = variables.concerns(task);
      if (concerned) {
        events.require();
      }
      InstanceNotifications notifications =
          new InstanceNotifications(cluster, task, events, variables.texts());
      primitives.forEach(notifications::addNotifyVariables);
      if (concerned || task == Task.STOP) {
        primitives.forEach(notifications::create);
      }
    }
  }

  /** Creates the notifications of a stop implied by fencing (AC-53). */
  public static void createForFencing(
      Cluster cluster, Primitive resource, Action stop, Action fencing) {
    Action after = afterFencing(cluster, resource, "post", Task.NOTIFY, fencing);
    Action afterDone = afterFencing(cluster, resource, "confirmed-post", Task.NOTIFIED, fencing);
    Orderings.link(fencing, after, Kind.FORCE);
    Orderings.link(after, afterDone, Kind.FORCE);
    Map<String, String> variables =
        Map.of("notify_stop_resource", resource.id, "notify_stop_uname", stop.node().name);
    InstanceNotifications notifications =
        new InstanceNotifications(
            cluster,
            Task.STOP,
            new NotificationEvents.Set(null, null, after, afterDone),
            variables);
    List<Primitive> primitives = resource.top().primitives();
    primitives.forEach(notifications::addNotifyVariables);
    primitives.forEach(notifications::create);
  }

  private static Action afterFencing(
      Cluster cluster, Primitive resource, String keyType, Task task, Action fencing) {
    String key = ActionKey.text(resource.id, keyType + "_notify_stonith", 0);
    Action event = ActionFactory.pseudo(cluster, resource, key, task.toString());
    event.requireIf(fencing.required());
    if (!fencing.runnable()) {
      event.forbid();
    }
    event.meta.put("notify_key_type", keyType);
    event.meta.put("notify_key_operation", Task.STONITH.toString());
    event.meta.put("notify_type", "post");
    event.meta.put("notify_operation", Task.STOP.toString());
    return event;
  }
}
