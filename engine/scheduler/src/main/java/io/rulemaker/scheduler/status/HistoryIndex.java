package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Looks up a resource's history on another node by resource id and node name. Only migrations and
 * blocked failures need such lookups, so each node is indexed on demand.
 */
final class HistoryIndex {
  private final Cluster cluster;
  private final Map<String, Map<String, List<OperationEntry>>> byNode = new HashMap<>();

  private HistoryIndex(Cluster cluster) {
    this.cluster = cluster;
  }

  static HistoryIndex of(Cluster cluster) {
    return cluster.part(HistoryIndex.class, HistoryIndex::new);
  }

  /** Returns all operations recorded for a resource on a node; empty if there are none. */
  List<OperationEntry> operations(String resourceId, String node) {
    return byNode.computeIfAbsent(node, this::readNode).getOrDefault(resourceId, List.of());
  }

  /** Returns the single matching operation, or null if there is none or more than one. */
  OperationEntry only(String resourceId, String node, Predicate<OperationEntry> wanted) {
    List<OperationEntry> found = operations(resourceId, node).stream().filter(wanted).toList();
    return found.size() == 1 ? found.get(0) : null;
  }

  private Map<String, List<OperationEntry>> readNode(String node) {
    Map<String, List<OperationEntry>> byResource = new HashMap<>();
    for (Element state : cluster.nodeStates()) {
      if (node.equals(state.get("uname"))) {
        HistoryTable table = RecordedHistories.of(cluster).of(state);
        for (int i = 0; i < table.size(); i++) {
          RecordedHistory history = table.history(i);
          byResource
              .computeIfAbsent(history.id, id -> new ArrayList<>())
              .addAll(history.operations());
        }
      }
    }
    return byResource;
  }
}
