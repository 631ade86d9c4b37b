package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.KeyedActions;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

/**
 * Helpers that map between atomic tasks and their completion events, and between a collective's
 * actions and those of its children.
 */
final class Tasks {
  private Tasks() {}

  /** Returns the atomic task for a completion event, such as {@code start} for {@code running}. */
  static Task atomic(Task task) {
    return switch (task) {
      case RUNNING -> Task.START;
      case STOPPED -> Task.STOP;
      case PROMOTED -> Task.PROMOTE;
      case DEMOTED -> Task.DEMOTE;
      default -> task;
    };
  }

  /** Returns the completion event of a task, or null if it has none. */
  static Task completed(Task task) {
    return switch (task) {
      case START, RUNNING -> Task.RUNNING;
      case STOP, STOPPED -> Task.STOPPED;
      case PROMOTE, PROMOTED -> Task.PROMOTED;
      case DEMOTE, DEMOTED -> Task.DEMOTED;
      default -> null;
    };
  }

  static boolean isNotification(Task task) {
    return task == Task.NOTIFY || task == Task.NOTIFIED;
  }

  /** Returns an action's task or, for a notification, the task that it announces. */
  static Task subject(Action action) {
    String about = isNotification(action.task()) ? action.meta.get("notify_key_operation") : null;
    return about == null ? action.task() : Task.of(about);
  }

  /**
   * Returns whether a task is a promotion or demotion, which a bundle applies to the resources
   * inside its containers.
   */
  static boolean isPromoteOrDemote(Task task) {
    Task atomic = atomic(task);
    return atomic == Task.PROMOTE || atomic == Task.DEMOTE;
  }

  /**
   * Returns the newest non-recurring action for a task, on the given node unless that is null; null
   * if there is none.
   */
  static Action newest(Resource resource, Task task, Node node) {
    KeyedActions keyed = resource.plan.oneTime(task);
    return keyed == null ? null : keyed.newestOn(node);
  }

  /**
   * Returns a group's members, a clone's instances or a bundle's containers; empty for a primitive.
   */
  static List<? extends Resource> parts(Resource resource) {
    return resource instanceof Bundle bundle ? bundle.containers : resource.children();
  }

  /**
   * Returns whether two actions belong to distinct clones or bundles whose instances are paired
   * (OG-29).
   */
  static boolean isInterleaved(Action first, Action then) {
    if (first.resource == then.resource
        || !isCloneOrBundle(first.resource)
        || !isCloneOrBundle(then.resource)) {
      return false;
    }
    boolean down = then.key.endsWith("_stop_0") || then.key.endsWith("_demote_0");
    return interleaves(down ? first.resource : then.resource);
  }

  /** Returns whether a resource is a clone or a bundle. */
  static boolean isCloneOrBundle(Resource resource) {
    return resource instanceof Clone || resource instanceof Bundle;
  }

  /** Returns whether the instances of a clone or bundle are paired with those of others. */
  static boolean interleaves(Resource resource) {
    if (resource instanceof Clone clone) {
      return clone.settings.interleave();
    }
    String interleave = resource.config.meta("interleave");
    return resource instanceof Bundle && Booleans.isTrue(interleave);
  }

  /**
   * Returns an action's node for ordering purposes. For a group's start, this is the node to which
   * all its members are assigned (OG-25.1).
   */
  static Node node(Action action) {
    if (action.resource instanceof Group group && action.is(Task.START)) {
      Node single = null;
      for (Resource member : group.members) {
        Node assigned = member.placement.assigned();
        if (assigned != null && single != null && assigned != single) {
          return action.node();
        }
        single = assigned != null ? assigned : single;
      }
      return single != null ? single : action.node();
    }
    return action.node();
  }
}
