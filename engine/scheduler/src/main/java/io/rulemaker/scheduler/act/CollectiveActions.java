package io.rulemaker.scheduler.act;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Actions;
import java.util.List;

/** Creates the begin and completion pseudo-actions of groups, clones and bundles. */
final class CollectiveActions {
  private CollectiveActions() {}

  /** Creates a group's pseudo-actions, which are all optional and runnable (AC-23). */
  static void createForGroup(Cluster cluster, Group group) {
    pair(cluster, group, Task.START, false);
    pair(cluster, group, Task.STOP, false);
    if (group.config.promotable()) {
      pair(cluster, group, Task.DEMOTE, false);
      pair(cluster, group, Task.PROMOTE, false);
    }
  }

  /** Creates a clone's pseudo-actions and notifications, after its instances' actions (CL-37). */
  static void createForClone(Cluster cluster, Clone clone) {
    createStartAndStop(cluster, clone);
    NotificationEvents notifications = new NotificationEvents(cluster, clone);
    if (clone.notifies()) {
      notifications.addForStartAndStop();
    }
    if (!clone.config.promotable()) {
      return;
    }
    pair(cluster, clone, Task.PROMOTE, anyRequired(clone, Task.PROMOTE));
    if (clone.notifies()) {
      notifications.addForPromote();
    }
    pair(cluster, clone, Task.DEMOTE, anyRequired(clone, Task.DEMOTE));
    if (clone.notifies()) {
      notifications.addForDemote();
    }
  }

  /** Creates the start and stop pseudo-actions of a clone or bundle (CL-37). */
  static void createStartAndStop(Cluster cluster, Resource collective) {
    List<Primitive> primitives =
        collective.parts().stream().flatMap(part -> part.primitives().stream()).toList();
    boolean starting = primitives.stream().anyMatch(CollectiveActions::starts);
    Action running = pair(cluster, collective, Task.START, starting);
    if (!starting && primitives.stream().noneMatch(primitive -> primitive.seen.active())) {
      running.forbid();
    }
    pair(cluster, collective, Task.STOP, primitives.stream().anyMatch(CollectiveActions::stops));
    if (primitives.stream().noneMatch(primitive -> starts(primitive) && stops(primitive))) {
      Actions.oldest(collective, Task.STOP, null).allowMigration();
    }
  }

  /** Creates the promote and demote pseudo-actions of a bundle, all optional (BR-19). */
  static void createPromoteAndDemote(Cluster cluster, Bundle bundle) {
    pair(cluster, bundle, Task.PROMOTE, false);
    pair(cluster, bundle, Task.DEMOTE, false);
  }

  /** Creates the begin and completion pseudo-actions of a task. Returns the completion action. */
  private static Action pair(Cluster cluster, Resource collective, Task task, boolean required) {
    ActionFactory.pseudo(cluster, collective, task).requireIf(required);
    Action completion = ActionFactory.pseudo(cluster, collective, Tasks.completed(task));
    completion.requireIf(required);
    return completion;
  }

  private static boolean starts(Primitive primitive) {
    return Actions.withTask(primitive, Task.START, null).stream()
        .anyMatch(start -> start.required() && start.runnable());
  }

  /**
   * Returns whether the primitive will stop. A stop implied by fencing counts, even though it is a
   * pseudo-action.
   */
  private static boolean stops(Primitive primitive) {
    return Actions.withTask(primitive, Task.STOP, null).stream()
        .anyMatch(stop -> stop.required() && (stop.runnable() || stop.pseudo()));
  }

  private static boolean anyRequired(Clone clone, Task task) {
    return clone.primitives().stream()
        .flatMap(primitive -> Actions.withTask(primitive, task, null).stream())
        .anyMatch(Action::required);
  }
}
