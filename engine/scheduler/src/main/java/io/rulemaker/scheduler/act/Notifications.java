package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.List;
import java.util.Map;

/** Creates clone notifications (AC-50 to AC-53). */
public final class Notifications {
  private Notifications() {}

  /** Creates the instances' notifications, once it is known which actions will run (AC-51). */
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
      boolean planned = variables.isPlanned(task);
      if (planned) {
        events.require();
      }
      InstanceNotifications notifications =
          new InstanceNotifications(cluster, task, events, variables.texts());
      primitives.forEach(notifications::addNotifyVariables);
      if (planned || task == Task.STOP) {
        primitives.forEach(notifications::create);
      }
    }
    new OwedNotifications(cluster, clone).create();
  }

  /** Creates the notifications of a stop implied by fencing (AC-53). */
  public static void createForFencing(
      Cluster cluster, Primitive resource, Action stop, Action fencing) {
    NotificationEvents.Set events = NotificationEvents.after(cluster, resource, Task.STOP, fencing);
    Map<String, String> variables =
        Map.of("notify_stop_resource", resource.id, "notify_stop_uname", stop.node().name);
    InstanceNotifications notifications =
        new InstanceNotifications(cluster, Task.STOP, events, variables);
    List<Primitive> primitives = resource.top().primitives();
    primitives.forEach(notifications::addNotifyVariables);
    primitives.forEach(notifications::create);
  }
}
