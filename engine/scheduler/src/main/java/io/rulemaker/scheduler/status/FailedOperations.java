package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedOperationEntry;
import io.rulemaker.scheduler.model.Node;
import java.util.HashSet;
import java.util.Set;

/**
 * Collects the failed operations to display: online nodes only, and each operation key once per
 * node (ST-32).
 */
final class FailedOperations {
  private record Place(String key, String node) {}

  private final Cluster cluster;
  private final Set<Place> listed = new HashSet<>();

  FailedOperations(Cluster cluster) {
    this.cluster = cluster;
  }

  /** Adds an operation that failed on a node. */
  void list(OperationEntry entry, Node node) {
    if (node.online() && listed.add(new Place(entry.key(), node.name))) {
      cluster.failedOperations.add(new FailedOperationEntry(entry.key(), node.name, entry.xml()));
    }
  }
}
