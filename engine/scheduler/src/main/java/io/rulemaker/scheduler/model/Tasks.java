package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Task;

/** Relates tasks to their inverses, and to the events that mark their completion. */
public final class Tasks {
  private Tasks() {}

  /** Returns the task that undoes another, or null if there is none (OG-7). */
  public static Task inverse(Task task) {
    return switch (task) {
      case START -> Task.STOP;
      case STOP -> Task.START;
      case PROMOTE -> Task.DEMOTE;
      case DEMOTE -> Task.PROMOTE;
      default -> null;
    };
  }

  /** Returns whether a task is a stop or a demotion. */
  public static boolean deactivates(Task task) {
    return task == Task.STOP || task == Task.DEMOTE;
  }

  /** Returns whether a task is a start, stop, promotion or demotion. */
  public static boolean changesRole(Task task) {
    return inverse(task) != null;
  }

  /**
   * Returns the task that a completion event belongs to, such as {@code start} for {@code running}.
   * Other tasks are returned unchanged.
   */
  public static Task atomic(Task task) {
    return switch (task) {
      case RUNNING -> Task.START;
      case STOPPED -> Task.STOP;
      case PROMOTED -> Task.PROMOTE;
      case DEMOTED -> Task.DEMOTE;
      default -> task;
    };
  }

  /** Returns the completion event of a task, or null if it has none. */
  public static Task completed(Task task) {
    return switch (task) {
      case START, RUNNING -> Task.RUNNING;
      case STOP, STOPPED -> Task.STOPPED;
      case PROMOTE, PROMOTED -> Task.PROMOTED;
      case DEMOTE, DEMOTED -> Task.DEMOTED;
      default -> null;
    };
  }

  public static boolean isNotification(Task task) {
    return task == Task.NOTIFY || task == Task.NOTIFIED;
  }

  /** Returns whether a task is a promotion or demotion, or the completion event of either. */
  public static boolean isPromoteOrDemote(Task task) {
    return atomic(task) == Task.PROMOTE || atomic(task) == Task.DEMOTE;
  }
}
