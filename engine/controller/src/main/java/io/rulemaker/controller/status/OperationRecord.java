package io.rulemaker.controller.status;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.port.AgentParameterTraits;
import io.rulemaker.scheduler.model.AgentName;
import org.jspecify.annotations.Nullable;

/**
 * An executed operation, as recorded in the history (SO-33).
 *
 * @param agent the resource id and agent, as named in the history
 * @param intervalMs the interval in ms; 0 for non-recurring operations
 * @param expectedExitCode the exit code that counts as success
 * @param digest the parameter digests; null if they are not recorded
 * @param migrationSource the source node of a migration; null for other tasks
 * @param migrationTarget the target node of a migration; null for other tasks
 * @param notifyType the notification type, such as {@code pre}; null for other tasks
 * @param notifyTask the task that a notification refers to; null for other tasks
 */
public record OperationRecord(
    Agent agent,
    String task,
    long intervalMs,
    int expectedExitCode,
    String node,
    @Nullable ParameterDigest digest,
    @Nullable String migrationSource,
    @Nullable String migrationTarget,
    @Nullable String notifyType,
    @Nullable String notifyTask,
    Ending ending) {

  /** The execution status of an operation that is in progress (L-21). */
  private static final int PENDING = -1;

  /**
   * The result of an operation.
   *
   * @param exitReason a human-readable reason; empty if there is none
   * @param status the numeric execution status (L-21); 0 if the agent ran to completion
   * @param transitionKey the key of the action that requested the operation; null in simulations
   * @param atSeconds the time of the result in epoch seconds
   * @param traits the parameter properties that the agent declares; null if unknown
   */
  public record Ending(
      int exitCode,
      String exitReason,
      int status,
      long execTimeMs,
      @Nullable String transitionKey,
      long atSeconds,
      @Nullable AgentParameterTraits traits) {

    /** Creates a simulated result with an execution time of zero. */
    public static Ending simulated(int exitCode, String exitReason, long atSeconds) {
      return new Ending(exitCode, exitReason, 0, 0, null, atSeconds, null);
    }

    /** Creates the placeholder result that is recorded while an operation is pending. */
    public static Ending pending(String transitionKey, long atSeconds) {
      return new Ending(193, "", PENDING, 0, transitionKey, atSeconds, null);
    }
  }

  /** A resource id and its agent; the provider is null if the class has none. */
  public record Agent(
      String resource,
      @Nullable String agentClass,
      @Nullable String provider,
      @Nullable String type) {

    /** Returns whether the agent's class is known, and it has a provider if one is required. */
    boolean isValid() {
      return agentClass != null
          && type != null
          && new AgentId(agentClass, provider, type).isPossible();
    }
  }

  /** Creates a non-recurring operation that no action requested, for an existing history. */
  public static OperationRecord of(
      OperationHistory history, Task task, String node, Ending ending) {
    AgentName name = history.agent();
    Agent agent = new Agent(history.resource(), name.agentClass(), name.provider(), name.type());
    return new OperationRecord(
        agent, task.toString(), 0, ExitCode.OK, node, null, null, null, null, null, ending);
  }

  /** Returns whether the operation completed with an unexpected exit code. */
  public boolean failed() {
    return !pending() && ending.exitCode() != expectedExitCode;
  }

  boolean pending() {
    return ending.status() == PENDING;
  }

  /** Returns the task to record. A reload is recorded as a start. */
  String recordedTask() {
    return switch (Task.of(task)) {
      case RELOAD, RELOAD_AGENT -> Task.START.toString();
      default -> task;
    };
  }
}
