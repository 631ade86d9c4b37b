package io.rulemaker.cib.value;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The type of operation that an action performs. Its string form is the name used in operation
 * histories, transition graphs and operation requests.
 */
public enum Task {
  START("start"),
  STOP("stop"),
  PROMOTE("promote"),
  DEMOTE("demote"),
  MONITOR("monitor"),
  /** A failure reported from outside a monitor, for example by {@code crm_resource --fail}. */
  ASYNCMON("asyncmon"),
  MIGRATE_TO("migrate_to"),
  MIGRATE_FROM("migrate_from"),
  RELOAD("reload"),
  RELOAD_AGENT("reload-agent"),
  META_DATA("meta-data"),
  NOTIFY("notify"),
  CANCEL("cancel"),
  /** Clears the fail count of a resource on a node. */
  CLEAR_FAILCOUNT("clear_failcount"),
  /** Deletes a resource from a node. */
  DELETE("delete"),
  /** Deletes the history of a resource on a node. */
  LRM_DELETE("lrm_delete"),
  /** Fences or unfences a node. */
  STONITH("stonith"),
  DO_SHUTDOWN("do_shutdown"),

  // Pseudo-actions that signal that all children of a group, clone or bundle have finished.
  RUNNING("running"),
  STOPPED("stopped"),
  PROMOTED("promoted"),
  DEMOTED("demoted"),
  NOTIFIED("notified"),
  MAINTENANCE_NODES("maintenance_nodes"),

  /** Any other task: an agent-specific operation or a custom-named pseudo-action. */
  OTHER("other");

  private static final Map<String, Task> BY_TEXT =
      Arrays.stream(values()).collect(Collectors.toMap(Task::toString, task -> task));

  private final String text;

  Task(String text) {
    this.text = text;
  }

  /** Returns the task with the given name, or {@link #OTHER} if the name is unknown. */
  public static Task of(String text) {
    return BY_TEXT.getOrDefault(text, OTHER);
  }

  /**
   * Returns whether the task starts, promotes or migrates a resource. Such a task can cause split
   * brain if another node still runs the resource.
   */
  public boolean isActivating() {
    return activatesLocally() || this == MIGRATE_TO;
  }

  /** Returns whether the task starts or promotes an instance on the node that runs it. */
  public boolean activatesLocally() {
    return this == START || this == PROMOTE || this == MIGRATE_FROM;
  }

  @Override
  public String toString() {
    return text;
  }
}
