package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import java.util.List;

/** Finds failures of operations with {@code on-fail="block"}, which never expire (ST-41). */
final class BlockedFailures {
  private BlockedFailures() {}

  /**
   * Returns whether a blocked failure of the resource is recorded on the node.
   *
   * @param only the single history entry to check; null to check all entries on the node
   */
  static boolean hasBlockedFailure(
      Cluster cluster, Primitive resource, Node node, OperationEntry only) {
    if (resource.operations.stream().noneMatch(BlockedFailures::blocks)) {
      return false;
    }
    List<OperationEntry> entries =
        only != null
            ? List.of(only)
            : HistoryIndex.of(cluster).operations(resource.historyId(), node.name);
    return entries.stream().anyMatch(entry -> isBlocked(resource, entry));
  }

  private static boolean blocks(OperationDefinition definition) {
    return "block".equals(definition.xml().get("on-fail"));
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
