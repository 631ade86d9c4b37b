package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.status.ConfigurationChanges;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes operations to the operation history of resources (SO-33 steps 2 to 7). */
public final class HistoryWriter {

  private static final String TRANSITION_ID = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";

  private final StatusDocument document;

  public HistoryWriter(StatusDocument document) {
    this.document = document;
  }

  /**
   * Records an operation.
   *
   * @param nodeState the state of the node where it ran
   * @param shownName the resource's display name; the history is looked up by this name before the
   *     resource id
   * @return whether it could be recorded; false for an agent of an unknown class
   */
  public boolean record(NodeState nodeState, String shownName, OperationRecord operation) {
    OperationHistory history = existing(nodeState, shownName, operation.agent().resource());
    long callId = operation.pending() ? -1 : 1 + lastCallId(history);
    if (history == null) {
      if (!operation.agent().isValid()) {
        return false;
      }
      history = findOrCreateHistory(nodeState, operation.agent());
    }
    for (String id : entryIds(operation)) {
      fill(history.xml().getOrCreateChild(OperationHistory.ENTRY, id), operation, callId);
    }
    if (operation.migrationTarget() != null) {
      document.migrationRecorded(history);
    }
    return true;
  }

  /**
   * Looks up a resource's history by display name, then by resource id. Returns null if neither
   * lookup finds exactly one history.
   */
  private @Nullable OperationHistory existing(NodeState nodeState, String shownName, String id) {
    List<OperationHistory> found = document.histories(nodeState, shownName);
    if (found.size() != 1) {
      found = document.histories(nodeState, id);
    }
    return found.size() == 1 ? found.get(0) : null;
  }

  /** Returns the first history with the resource's id, creating one if there is none. */
  private OperationHistory findOrCreateHistory(NodeState nodeState, OperationRecord.Agent agent) {
    List<OperationHistory> same = document.histories(nodeState, agent.resource());
    if (!same.isEmpty()) {
      return same.get(0);
    }
    OperationHistory history =
        new OperationHistory(new Element("lrm_resource").set("id", agent.resource()));
    history.setAgent(new AgentName(agent.agentClass(), agent.provider(), agent.type()));
    document.addHistory(nodeState, history);
    return history;
  }

  private static long lastCallId(@Nullable OperationHistory history) {
    List<HistoryEntry> entries = history == null ? List.of() : history.entries();
    return entries.stream().mapToLong(HistoryEntry::callId).reduce(0, Math::max);
  }

  private static List<String> entryIds(OperationRecord operation) {
    String prefix = operation.agent().resource() + "_";

    String task = operation.recordedTask();
    Task type = Task.of(task);
    if (type == Task.NOTIFY) {
      return List.of(prefix + operation.notifyType() + "_notify_" + operation.notifyTask() + "_0");
    } else if (type == Task.MIGRATE_TO || type == Task.MIGRATE_FROM) {
      return List.of(prefix + task + "_0");
    } else if (operation.failed()) {
      String failure = prefix + "last_failure_0";
      return operation.intervalMs() == 0 ? List.of(failure, prefix + "last_0") : List.of(failure);
    }
    return List.of(
        prefix + (operation.intervalMs() > 0 ? task + "_" + operation.intervalMs() : "last_0"));
  }

  private static void fill(Element entry, OperationRecord operation, long callId) {
    String task = operation.recordedTask();
    String interval = Long.toString(operation.intervalMs());
    OperationRecord.Ending ending = operation.ending();
    String key = ending.transitionKey();
    if (key == null) {
      key = callId + ":-1:" + operation.expectedExitCode() + ":" + TRANSITION_ID;
    }
    String exitCode = Integer.toString(ending.exitCode());
    String status = Integer.toString(ending.status());
    String at = Long.toString(ending.atSeconds());
    entry
        .set("operation_key", operation.agent().resource() + "_" + task + "_" + interval)
        .set("operation", task)
        .set("transition-key", key)
        .set("transition-magic", status + ":" + exitCode + ";" + key)
        .set("exit-reason", ending.exitReason())
        .set("on_node", operation.node())
        .set("call-id", Long.toString(callId))
        .set("rc-code", exitCode)
        .set("op-status", status)
        .set("interval", interval)
        .set("last-rc-change", at)
        .set("exec-time", Long.toString(ending.execTimeMs()))
        .set("queue-time", "0")
        .set(HistoryEntry.UNCONFIRMED, null)
        .set(ConfigurationChanges.STARTED_WITH_OLD_DEFINITION, null);
    if (operation.migrationSource() != null) {
      entry.set("migrate_source", operation.migrationSource());
    }
    if (operation.migrationTarget() != null) {
      entry.set("migrate_target", operation.migrationTarget());
    }
    if (operation.digest() != null) {
      operation.digest().writeTo(entry);
    }
  }
}
