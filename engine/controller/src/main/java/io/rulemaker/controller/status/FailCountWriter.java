package io.rulemaker.controller.status;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import org.jspecify.annotations.Nullable;

/**
 * Writes fail counts as transient attributes (SO-36).
 *
 * @param alwaysIncrements whether a fatal failure counts like any other, as in crm_simulate 2.1
 */
public record FailCountWriter(boolean startFailureIsFatal, boolean alwaysIncrements, Log log) {
  /** Receives each attribute that is written. */
  public interface Log {
    void accept(String nodeId, String name, String value);
  }

  /** Updates the fail count and last-failure time if the exit code indicates a failure. */
  public void count(
      NodeState nodeState,
      String resource,
      String task,
      long intervalMs,
      int exitCode,
      long atSeconds) {
    if (exitCode == 0 || (exitCode == ExitCode.NOT_RUNNING && intervalMs == 0)) {
      return;
    }
    String suffix = resource + "#" + task + "_" + intervalMs;
    String name = "fail-count-" + suffix;
    boolean fatal =
        Task.of(task) == Task.STOP || (Task.of(task) == Task.START && startFailureIsFatal);
    String count =
        fatal && !alwaysIncrements
            ? Score.text(Score.INFINITY)
            : incrementCount(nodeState.attribute(name));
    String time = Long.toString(atSeconds);
    set(nodeState, name, count, alwaysIncrements ? "value++" : count);
    set(nodeState, "last-failure-" + suffix, time, time);
  }

  /** Returns the fail count incremented by one. Null means no previous failures. */
  public static String incrementCount(@Nullable String old) {
    String infinity = Score.text(Score.INFINITY);
    // An invalid count is treated as 0.
    return infinity.equals(old) ? infinity : Score.text(Score.add(Integers.exact(old, 0), 1));
  }

  private void set(NodeState nodeState, String name, String value, String shown) {
    log.accept(nodeState.id(), name, shown);
    nodeState.setAttribute(name, value);
  }
}
