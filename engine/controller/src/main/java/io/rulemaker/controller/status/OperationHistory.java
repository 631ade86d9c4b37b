package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.status.Obligations;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The operations of one resource on one node, and its shutdown lock (K-2, L-20). A lock is the only
 * part that survives the node's graceful shutdown and its return.
 *
 * <p>A history must lose its lock as soon as it may show the resource as active, because the
 * scheduler deletes a history that shows both (AC-47).
 */
public record OperationHistory(Element xml) {
  static final String ENTRY = "lrm_rsc_op";
  private static final String LOCK = "shutdown-lock";

  public String resource() {
    return xml.id();
  }

  public AgentName agent() {
    return AgentName.of(xml);
  }

  public void setAgent(AgentName agent) {
    xml.set("class", agent.agentClass())
        .set("provider", agent.provider())
        .set("type", agent.type());
  }

  public List<HistoryEntry> entries() {
    List<HistoryEntry> entries = new ArrayList<>(xml.children().size());
    for (Element child : xml.children()) {
      if (child.is(ENTRY)) {
        entries.add(new HistoryEntry(child));
      }
    }
    return entries;
  }

  /** Returns the entries that show the resource's state, which a notification does not. */
  public List<HistoryEntry> observations() {
    return entries().stream().filter(entry -> entry.task() != Task.NOTIFY).toList();
  }

  @Nullable HistoryEntry entry(String id) {
    Element entry = xml.child(ENTRY, "id", id);
    return entry == null ? null : new HistoryEntry(entry);
  }

  /**
   * Returns false for a fence device, for an empty history, and if the last operation other than a
   * notification found or left the resource stopped, or has failed to activate it.
   */
  public boolean mayRunService() {
    return !"stonith".equals(agent().agentClass())
        && entries().stream()
            .filter(entry -> !entry.isRecurring() && entry.task() != Task.NOTIFY)
            .max(HistoryEntry.CHRONOLOGICAL)
            .map(
                last ->
                    !last.hasSucceeded(Task.STOP)
                        && !last.isMaskedProbe()
                        && !last.isFailedActivation()
                        && last.exitCode() != ExitCode.NOT_RUNNING)
            .orElse(!entries().isEmpty());
  }

  public OperationHistory copy() {
    return new OperationHistory(xml.copy());
  }

  /** Marks the entries that precede the last failure as {@link HistoryEntry#UNCONFIRMED}. */
  public void markEntriesBeforeFailure() {
    HistoryEntry failure = entry(resource() + "_last_failure_0");
    for (HistoryEntry entry : entries()) {
      if (failure != null && !entry.isPending() && entry.callId() < failure.callId()) {
        entry.xml().set(HistoryEntry.UNCONFIRMED, "true");
      }
    }
  }

  /**
   * Removes the last failure and the earlier result of its operation. A probe that bans the
   * resource is removed too if nothing else is known, so that it is repeated. Returns false if
   * there is no failure.
   */
  public boolean removeFailure() {
    HistoryEntry failure = entry(resource() + "_last_failure_0");
    if (failure != null) {
      failure.remove();
      HistoryEntry result = entry(failure.xml().get("operation_key"));
      if (result != null && result.isRecurring() && result.callId() < failure.callId()) {
        result.remove();
      }
      if (entries().stream().allMatch(HistoryEntry::isBanningProbe)) {
        entries().forEach(HistoryEntry::remove);
      }
    }
    return failure != null;
  }

  public boolean has(Obligations.Attribute obligation) {
    return obligation.isIn(xml);
  }

  /** Returns a modifiable copy of the words of an obligation. */
  public Set<String> get(Obligations.Attribute obligation) {
    return obligation.read(xml);
  }

  public void set(Obligations.Attribute obligation, Set<String> words) {
    obligation.write(xml, words);
  }

  public boolean isLocked() {
    return xml.has(LOCK);
  }

  public void lock(long sinceSeconds) {
    xml.set(LOCK, Long.toString(sinceSeconds));
  }

  void unlock() {
    xml.set(LOCK, null);
  }

  /** Takes the lock of an earlier copy, or none if that has none. */
  void copyLock(OperationHistory earlier) {
    xml.set(LOCK, earlier.xml.get(LOCK));
  }
}
