package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import java.util.EnumSet;
import java.util.Set;

/**
 * A parsed {@code <lrm_rsc_op>} history entry, without interpretation (ST-25).
 *
 * @param xml the element
 * @param id its id; null if it has none
 * @param task the operation's task; {@code OTHER} if it is missing or unknown
 * @param intervalMs the interval in ms
 * @param callId the node's call id; -1 if absent
 * @param status the execution status; null if absent or invalid
 * @param exitCode the agent's exit code; -1 if absent or out of range
 * @param expected the expected exit code; -1 if unknown
 */
record OperationEntry(
    Element xml,
    String id,
    Task task,
    long intervalMs,
    int callId,
    ExecutionStatus status,
    int exitCode,
    int expected) {

  /** A minimal entry for a probe that found the resource stopped, as expected. */
  static final OperationEntry IDLE_PROBE =
      new OperationEntry(
          new Element("lrm_rsc_op"),
          "idle_monitor_0",
          Task.MONITOR,
          0,
          0,
          ExecutionStatus.DONE,
          7,
          7);

  private static final int ABSENT = Integer.MIN_VALUE;
  private static final int MAX_EXIT_CODE = 255;

  /** The tasks that provide information about a resource's state. */
  private static final Set<Task> STATE_REVEALING_TASKS =
      EnumSet.of(
          Task.MONITOR,
          Task.ASYNCMON,
          Task.START,
          Task.STOP,
          Task.PROMOTE,
          Task.DEMOTE,
          Task.MIGRATE_TO,
          Task.MIGRATE_FROM);

  /** Parses an entry in one pass over its attributes, because there may be a million entries. */
  static OperationEntry parse(Element xml) {
    String id = null;
    Task task = Task.OTHER;
    long intervalMs = 0;
    int callId = -1;
    int status = ABSENT;
    int exitCode = -1;
    int expected = -1;
    for (int i = 0, n = xml.attributeCount(); i < n; i++) {
      String value = xml.attributeValue(i);
      switch (xml.attributeName(i)) {
        case "id" -> id = value;
        case "operation" -> task = Task.of(value);
        case "interval" -> intervalMs = Math.max(0, Integers.parse(value).orElse(0));
        case "call-id" -> callId = Integers.parse(value, -1);
        case "op-status" -> status = Integers.parse(value, ABSENT);
        case "rc-code" -> exitCode = Integers.parse(value, -1);
        case "transition-key" -> expected = TransitionKey.targetRc(value);
        default -> {}
      }
    }
    return new OperationEntry(
        xml,
        id,
        task,
        intervalMs,
        callId,
        ExecutionStatus.ofCode(status),
        exitCode > MAX_EXIT_CODE ? -1 : exitCode,
        expected);
  }

  /** Returns whether this entry provides information about a resource's state. */
  boolean isStateRevealing() {
    return id != null
        && status != null
        && status != ExecutionStatus.CANCELLED
        && exitCode >= 0
        && STATE_REVEALING_TASKS.contains(task);
  }

  /** Returns the task name as recorded. */
  String operation() {
    return task == Task.OTHER ? xml.get("operation", "") : task.toString();
  }

  /** Returns the operation key; for a last-failure entry, that of the failed operation. */
  String key() {
    return xml.get("operation_key", id);
  }

  /** Returns the time of the last result change in epoch seconds, or -1 if it is not recorded. */
  long changedAt() {
    return Integers.parse(xml.get("last-rc-change")).orElse(-1);
  }

  boolean is(Task wanted) {
    return task == wanted;
  }

  boolean recurring() {
    return intervalMs > 0;
  }

  boolean probe() {
    return intervalMs == 0 && is(Task.MONITOR);
  }

  /** Returns whether this entry has the same effect as {@link #IDLE_PROBE}. */
  boolean isIdleProbe() {
    return isStateRevealing()
        && probe()
        && ended(IDLE_PROBE.exitCode)
        && expected == IDLE_PROBE.expected
        && !lastFailure();
  }

  boolean lastFailure() {
    return id.endsWith("_last_failure_0");
  }

  /** Returns whether the agent ran to completion and returned the given exit code. */
  boolean ended(int code) {
    return status == ExecutionStatus.DONE && exitCode == code;
  }

  boolean pending() {
    return status == ExecutionStatus.PENDING;
  }
}
