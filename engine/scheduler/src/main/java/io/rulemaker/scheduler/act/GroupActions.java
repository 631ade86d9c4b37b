package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.ActionFactory;

/** Creates the pseudo-actions that mark the beginning and end of a group's operations (AC-23). */
final class GroupActions {
  private GroupActions() {}

  /**
   * Creates the actions of the members, then the group's pseudo-actions, which are optional and
   * runnable.
   */
  static void create(Cluster cluster, Group group) {
    for (Primitive member : group.members) {
      PrimitiveActions.create(cluster, member);
    }
    event(cluster, group, Task.START);
    event(cluster, group, Task.RUNNING);
    event(cluster, group, Task.STOP);
    event(cluster, group, Task.STOPPED);
    if (group.config.promotable()) {
      event(cluster, group, Task.DEMOTE);
      event(cluster, group, Task.DEMOTED);
      event(cluster, group, Task.PROMOTE);
      event(cluster, group, Task.PROMOTED);
    }
  }

  private static void event(Cluster cluster, Group group, Task task) {
    ActionFactory.pseudo(cluster, group, task);
  }
}
