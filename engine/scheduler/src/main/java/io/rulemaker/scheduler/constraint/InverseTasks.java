package io.rulemaker.scheduler.constraint;

import io.rulemaker.cib.value.Task;

/** Maps a task to its inverse, for the reverse direction of a symmetric ordering (OG-7). */
public final class InverseTasks {
  private InverseTasks() {}

  /** Returns the inverse task, or null if there is none. */
  public static Task of(Task task) {
    return switch (task) {
      case START -> Task.STOP;
      case STOP -> Task.START;
      case PROMOTE -> Task.DEMOTE;
      case DEMOTE -> Task.PROMOTE;
      default -> null;
    };
  }
}
