package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;

/** The keys of resource actions: {@code <resource>_<task>_<interval in ms>} (AC-1). */
public final class ActionKey {
  private ActionKey() {}

  public static String text(String resourceId, Task task, long intervalMs) {
    return text(resourceId, task.toString(), intervalMs);
  }

  /** Formats a key. The task of a notification includes its type: {@code pre_notify_start}. */
  public static String text(String resourceId, String task, long intervalMs) {
    return resourceId + "_" + task + "_" + intervalMs;
  }

  static long intervalMs(String key) {
    return Integers.parse(key.substring(key.lastIndexOf('_') + 1)).orElse(0);
  }
}
