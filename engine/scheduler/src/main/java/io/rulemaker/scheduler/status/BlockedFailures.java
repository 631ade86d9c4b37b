package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;

/**
 * Finds failures of operations with {@code on-fail="block"}, which must not expire automatically
 * (ST-41).
 */
final class BlockedFailures {
  private BlockedFailures() {}

  /**
   * Returns whether a blocked failure of the resource is recorded on the node.
   *
   * @param only the single history entry to check; null to check all entries on the node
   */
  static boolean hasBlockedFailure(
      Cluster cluster, Primitive resource, Node node, OperationEntry only) {
    if (!hasBlockingOperation(resource)) {
      return false;
    }
    if (only != null) {
      return isBlocked(resource, only);
    }
    for (Element state : StatusSection.of(cluster).children("node_state")) {
      if (node.name.equals(state.get("uname"))
          && recordedIn(RecordedHistories.of(cluster).of(state), resource)) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasBlockingOperation(Primitive resource) {
    for (OperationDefinition definition : resource.operations) {
      if (blocks(definition)) {
        return true;
      }
    }
    return false;
  }

  private static boolean blocks(OperationDefinition definition) {
    return "block".equals(definition.xml().get("on-fail"));
  }

  private static boolean recordedIn(HistoryTable table, Primitive resource) {
    for (int i = 0; i < table.size(); i++) {
      RecordedHistory history = table.history(i);
      if (history.id.equals(resource.historyId())) {
        for (OperationEntry operation : history.operations()) {
          if (isBlocked(resource, operation)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean isBlocked(Primitive resource, OperationEntry entry) {
    for (OperationDefinition definition : resource.operations) {
      if (blocks(definition)
          && entry.operation().equals(definition.name())
          && entry.intervalMs() == definition.intervalMs()
          && isFailure(resource.historyId(), entry)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isFailure(String name, OperationEntry entry) {
    if ((name + "_last_failure_0").equals(entry.id())) {
      return true;
    }
    String ownId = name + "_" + entry.operation() + "_" + entry.intervalMs();
    return ownId.equals(entry.id()) && entry.exitCode() != entry.expected();
  }
}
