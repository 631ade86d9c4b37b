package io.rulemaker.controller.port;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.Task;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A resource instance that may be active on a node. {@link #after} defines its whole lifecycle, for
 * the node's durable record and for the copies that the node and the leader keep of it.
 *
 * @param agent the agent of the last operation; null if it is unknown
 * @param promoted whether the instance may be promoted
 * @param migrationTarget the node to which the instance may have migrated; null if there is none
 * @param migrationParameters the parameters with which it may run there; otherwise empty
 * @param action the key of the unfinished action that may activate the instance; null if the hold
 *     follows from finished actions
 */
public record Hold(
    String resource,
    @Nullable AgentId agent,
    boolean promoted,
    State state,
    @Nullable String migrationTarget,
    Map<String, String> migrationParameters,
    @Nullable String action) {
  /** The evidence that an instance is active. */
  public enum State {
    /** An operation was inconclusive, but nothing has started or found the instance. */
    SUSPECTED,
    /** Another node may migrate the instance to this one, or may have done so. */
    RESERVED,

    /** A {@code migrate_to} has no result, so its agent may still be running. */
    MIGRATING,

    /** A start was attempted, or the instance was active before a probe failed. */
    STARTED,
    /** An agent has reported that the instance is active. */
    CONFIRMED,
    /** The instance was started or found, but its agent can no longer run to check it. */
    DOUBTFUL
  }

  public Hold {
    Require.present(state, "state");
    Require.name(resource, "resource");
    Require.nameOrNull(migrationTarget, "migrationTarget");
    migrationParameters =
        migrationParameters == null
            ? Map.of()
            : Require.all(migrationParameters, "migrationParameters");
  }

  /** Returns a hold that no agent has confirmed. */
  public static Hold possible(String resource, @Nullable AgentId agent, boolean promoted) {
    return new Hold(resource, agent, promoted, State.SUSPECTED, null, Map.of(), null);
  }

  /** Returns the hold that an activation creates before its result is known. */
  public static Hold of(OperationRequest request, @Nullable String action) {
    State state =
        request.reserves()
            ? State.RESERVED
            : request.is(Task.MIGRATE_TO) ? State.MIGRATING : State.STARTED;
    return new Hold(
        request.resource(),
        request.agent(),
        request.is(Task.PROMOTE),
        state,
        request.migrationTarget(),
        state == State.MIGRATING ? request.parameters() : Map.of(),
        action);
  }

  /** Returns a finished hold that is at least as strong as this one and an older one, if any. */
  public Hold mergedWith(@Nullable Hold older) {
    Hold base = older == null ? this : older;
    boolean keeps =
        state == State.SUSPECTED || (state == State.STARTED && base.state == State.CONFIRMED);
    return new Hold(
        resource,
        agent,
        promoted || base.promoted,
        keeps ? base.state : state,
        migrationTarget,
        migrationParameters,
        null);
  }

  /** Returns whether an agent may still be migrating the instance to a node. */
  public boolean isMigratingTo(String node) {
    return state == State.MIGRATING && node.equals(migrationTarget);
  }

  private Hold with(State other) {
    return new Hold(resource, agent, promoted, other, migrationTarget, migrationParameters, action);
  }

  /** Returns the hold after an operation has run. Null stands for an instance that is not held. */
  public static @Nullable Hold after(
      @Nullable Hold before, OperationRequest request, OperationResult result) {
    Hold next = afterAgent(before, request, result);
    boolean expected =
        request.reserves() || request.meta().containsKey(OperationRequest.AWAITS_MIGRATION);
    return expected && (next == null || next.state != State.CONFIRMED)
        ? reserved(request.resource(), request.agent())
        : next;
  }

  /** Returns the hold of a migration's target. The agent is null if it is unknown. */
  public static Hold reserved(String resource, @Nullable AgentId agent) {
    return possible(resource, agent, false).with(State.RESERVED);
  }

  private static @Nullable Hold afterAgent(
      @Nullable Hold before, OperationRequest request, OperationResult result) {
    boolean succeeded = result.status() == ExecutionStatus.DONE && result.exitCode() == ExitCode.OK;
    Hold attempt = of(request, null);
    Hold failure = attempt.with(result.cannotRun() ? State.SUSPECTED : State.STARTED);
    return switch (request.type()) {
      case START, PROMOTE, MIGRATE_TO, MIGRATE_FROM ->
          (succeeded ? attempt.with(State.CONFIRMED) : failure).mergedWith(before);
      case STOP -> succeeded ? null : attempt.with(State.SUSPECTED).mergedWith(before);
      case DEMOTE -> succeeded && before != null ? attempt.with(before.state) : before;
      case MONITOR -> afterMonitor(before, request, result);
      default -> before;
    };
  }

  /** A recurring monitor can add a hold, but never releases one. */
  private static @Nullable Hold afterMonitor(
      @Nullable Hold before, OperationRequest request, OperationResult result) {
    int code = result.exitCode();
    if (result.showsActive()) {
      boolean promoted = code != ExitCode.OK && code != ExitCode.DEGRADED;
      Hold found = possible(request.resource(), request.agent(), promoted).with(State.CONFIRMED);
      return request.probes() ? found : found.mergedWith(before);
    } else if (request.recurring()) {
      return before;
    } else if (result.status() == ExecutionStatus.DONE && code == ExitCode.NOT_RUNNING) {
      return null;
    }
    Hold unknown = possible(request.resource(), request.agent(), true);
    if (before == null || before.state == State.SUSPECTED) {
      return result.cannotRun() ? null : unknown;
    }
    return result.cannotRun() ? before.with(State.DOUBTFUL) : unknown.with(State.STARTED);
  }
}
