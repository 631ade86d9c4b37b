package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.ActionFactory;
import java.util.List;

/**
 * Creates optional placeholder actions for recurring operations that are already running (ST-54,
 * AC-30).
 */
final class RecurringPlaceholders {
  private RecurringPlaceholders() {}

  /** Creates the placeholders for one history. Creates none if the node is offline. */
  static void create(
      Cluster cluster, Primitive resource, Node node, List<OperationEntry> operations) {
    if (!node.online() || !anyRecurring(operations)) {
      return;
    }
    for (int i = ActiveWindow.of(operations).begin(); i < operations.size(); i++) {
      OperationEntry entry = operations.get(i);
      if (entry.recurring() && !entry.pending()) {
        String key = ActionKey.text(resource.id, entry.operation(), entry.intervalMs());
        ActionFactory.request(cluster, resource, key, entry.operation(), node, true);
      }
    }
  }

  private static boolean anyRecurring(List<OperationEntry> operations) {
    for (OperationEntry entry : operations) {
      if (entry.recurring()) {
        return true;
      }
    }
    return false;
  }
}
