package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import java.util.Set;

/**
 * The time since which a resource is known to have been running on a node, in epoch seconds. A
 * history entry has this attribute if its own time is later: it replaced the entry of the start, or
 * its result had to wait for a leader. Only Rulemaker writes it, and it affects no decision.
 */
public final class RunningSince {
  static final String ATTRIBUTE = "running-since";

  private static final String CHANGED = "last-rc-change";
  private static final Set<Task> NON_DISRUPTIVE_TASKS =
      Set.of(Task.PROMOTE, Task.DEMOTE, Task.RELOAD, Task.RELOAD_AGENT);

  private RunningSince() {}

  /** Returns the time for a history entry that shows the resource as running. */
  public static long of(Element entry) {
    return Integers.parse(entry.get(ATTRIBUTE, entry.get(CHANGED, ""))).orElse(0);
  }

  /** Records when the operation of an entry really ended, if it left the resource running. */
  public static void backdate(Element entry, long endedSeconds) {
    if (showsRunning(entry) && endedSeconds > 0 && endedSeconds < of(entry)) {
      entry.set(ATTRIBUTE, Long.toString(endedSeconds));
    }
  }

  /** Returns the attribute for the operation that replaces an entry; null if it gets none. */
  static String after(Element entry, OperationRecord operation) {
    boolean continues =
        NON_DISRUPTIVE_TASKS.contains(Task.of(operation.task()))
            && !operation.failed()
            && operation.ending().transitionKey() != null
            && (entry.has(ATTRIBUTE) || showsRunning(entry));
    return continues && !hasFailedSince(entry.parent(), of(entry))
        ? Long.toString(of(entry))
        : null;
  }

  private static boolean hasFailedSince(Element history, long seconds) {
    return history.children("lrm_rsc_op").stream()
        .filter(entry -> entry.id().endsWith("_last_failure_0"))
        .anyMatch(entry -> !showsRunning(entry) && of(entry) >= seconds);
  }

  private static boolean showsRunning(Element entry) {
    int exitCode = Integers.parse(entry.get("rc-code"), ExitCode.ERROR);
    return "0".equals(entry.get("op-status"))
        && Task.of(entry.get("operation", "")) != Task.STOP
        && (exitCode == ExitCode.OK || exitCode == ExitCode.PROMOTED);
  }
}
