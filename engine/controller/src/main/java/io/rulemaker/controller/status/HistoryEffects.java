package io.rulemaker.controller.status;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Applies actions to the status section of a working CIB (SO-32 to SO-34). Fencing marks the target
 * as down, each resource operation adds a history entry, and other actions have no effect.
 */
public final class HistoryEffects {
  private final StatusDocument document;
  private final HistoryWriter histories;
  private final ActionNames names;
  private final Consumer<String> errors;

  /** Creates an instance that reports each action that cannot be recorded to {@code errors}. */
  public HistoryEffects(StatusDocument document, ActionNames names, Consumer<String> errors) {
    this.document = document;
    this.histories = new HistoryWriter(document);
    this.names = names;
    this.errors = errors;
  }

  /** Applies a successful action and returns whether it could be recorded. */
  public boolean apply(GraphAction action, long atSeconds) {
    return apply(action, action.expectedExitCode(), "", atSeconds);
  }

  /**
   * Applies the result of an action.
   *
   * @param exitCode the agent's exit code
   * @param exitReason a human-readable reason; empty if there is none
   * @param atSeconds the time of the result in epoch seconds
   * @return whether it could be recorded; false for a resource without a valid agent
   */
  public boolean apply(GraphAction action, int exitCode, String exitReason, long atSeconds) {
    if (action.isFencing()) {
      if (!"on".equals(action.meta().get("stonith_action"))) {
        markNodeDown(document, document.nodeState(action.node(), action.nodeId()));
      }
      return true;
    }
    if (!action.isResourceOperation() || action.isOmittedFromHistory()) {
      return true;
    }
    OperationRecord.Ending ending =
        OperationRecord.Ending.simulated(exitCode, exitReason, atSeconds);
    return record(action, action.expectedExitCode(), ending);
  }

  /**
   * Records an operation, marking it as failed unless it returned the expected exit code. Returns
   * false if the resource has no valid agent.
   */
  public boolean record(GraphAction action, int expectedExitCode, OperationRecord.Ending ending) {
    OperationRecord operation = recordOf(action, expectedExitCode, ending);
    if (histories.record(nodeState(action), names.resource(action), operation)) {
      return true;
    }
    OperationRecord.Agent agent = operation.agent();
    errors.accept(
        "Cannot record %s in the operation history: agent '%s:%s' is invalid"
            .formatted(action.key(), agent.agentClass(), agent.type()));
    return false;
  }

  /** Marks a node as down, as crm_simulate does, and clears its history. */
  public static void markNodeDown(StatusDocument document, NodeState state) {
    state.xml().set("in_ccm", "false").set("crmd", "offline");
    state.setPhases(NodeState.Phase.DOWN, NodeState.Phase.DOWN);
    document.forget(state);
  }

  /** Returns the state of the node on which an action runs. */
  public NodeState nodeState(GraphAction action) {
    String id = action.head().router() != null ? action.node() : action.nodeId();
    return document.nodeState(action.node(), id);
  }

  private static OperationRecord recordOf(
      GraphAction action, int expectedExitCode, OperationRecord.Ending ending) {
    GraphAction.Instance primitive = action.primitive();
    Map<String, String> meta = action.meta();
    boolean migration = action.is(Task.MIGRATE_TO) || action.is(Task.MIGRATE_FROM);
    return new OperationRecord(
        new OperationRecord.Agent(
            primitive.id(), primitive.agentClass(), primitive.provider(), primitive.type()),
        action.task(),
        action.intervalMs(),
        expectedExitCode,
        action.node(),
        ParameterDigest.of(
            action.parameters(), action.intervalMs() > 0, meta.get("timeout"), ending.traits()),
        migration ? meta.get("migrate_source") : null,
        migration ? meta.get("migrate_target") : null,
        meta.get("notify_type"),
        meta.get("notify_operation"),
        ending);
  }
}
