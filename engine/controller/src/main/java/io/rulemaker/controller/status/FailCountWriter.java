package io.rulemaker.controller.status;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes fail counts as transient attributes (SO-36). */
public final class FailCountWriter {

  private final boolean startFailureIsFatal;
  private final boolean alwaysIncrements;
  private final Consumer<String> log;

  /** Creates a writer; {@code log} receives a line for each attribute that is written. */
  public FailCountWriter(boolean startFailureIsFatal, Consumer<String> log) {
    this(startFailureIsFatal, false, log);
  }

  private FailCountWriter(
      boolean startFailureIsFatal, boolean alwaysIncrements, Consumer<String> log) {
    this.startFailureIsFatal = startFailureIsFatal;
    this.alwaysIncrements = alwaysIncrements;
    this.log = log;
  }

  /** Creates a writer that counts a fatal failure like any other, as crm_simulate 2.1 does. */
  public static FailCountWriter incrementing(Consumer<String> log) {
    return new FailCountWriter(false, true, log);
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
    log.accept(
        "Injecting attribute " + name + "=" + shown + " into /node_state '" + nodeState.id() + "'");
    nodeState.setAttribute(name, value);
  }
}
