package io.rulemaker.membership.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.Report;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles actions of an earlier leader that are recorded as pending. An action that has not reached
 * its node will never run, because the node has accepted the new leader. The history of the
 * affected resource is dropped, so that the resource is probed. A recurring monitor changes
 * nothing, so only its own entry is dropped, and the scheduler requests it again.
 */
public final class UndeliveredActions {
  private UndeliveredActions() {}

  /**
   * Returns a node's state without the history of resources that have undelivered operations.
   *
   * @param pendingKeys the keys of the node's pending actions
   * @param reports the node's results that no leader has processed yet
   */
  public static Element without(
      NodeSnapshot copy, Collection<String> pendingKeys, List<Report> reports) {
    Set<String> known = new HashSet<>(pendingKeys);
    for (Report report : reports) {
      if (report.event() instanceof OperationFinished end) {
        known.add(end.key().toString());
      }
    }

    NodeState state = copy.toState();
    for (OperationHistory history : state.histories()) {
      for (HistoryEntry entry : history.entries()) {
        if (entry.isPending() && !known.contains(entry.keyText())) {
          boolean harmless = entry.task() == Task.MONITOR && entry.isRecurring();
          (harmless ? List.of(entry) : history.entries()).forEach(HistoryEntry::remove);
        }
      }
    }
    return state.xml();
  }
}
