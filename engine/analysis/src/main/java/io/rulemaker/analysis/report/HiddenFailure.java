package io.rulemaker.analysis.report;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * An instance that the scheduler treats as active and healthy although its last operation failed.
 * That happens if the failure has expired but is not cleared yet (ST-47), or if the node awaits
 * fencing (ST-50). Such an instance may or may not be running.
 *
 * @param resource the ID under which the resource appears in the operation history
 */
public record HiddenFailure(String resource, String node) {
  /** Returns the hidden failures on the online nodes of a cluster. */
  public static Set<HiddenFailure> in(Cluster cluster) {
    Set<HiddenFailure> healthy = new HashSet<>();
    for (Node node : cluster.nodes) {
      node.active.stream()
          .filter(resource -> node.online() && appearsHealthy(resource))
          .forEach(resource -> healthy.add(of(resource, node)));
    }
    Set<HiddenFailure> found = new HashSet<>();
    for (NodeState state : NodeState.all(cluster.cib)) {
      for (OperationHistory history : state.histories()) {
        HiddenFailure instance = new HiddenFailure(history.resource(), state.name());
        if (healthy.contains(instance) && endsWithFailure(history)) {
          found.add(instance);
        }
      }
    }
    return found;
  }

  static HiddenFailure of(Primitive resource, Node node) {
    return new HiddenFailure(
        Objects.requireNonNullElse(resource.seen.historyName(), resource.id), node.name);
  }

  private static boolean appearsHealthy(Primitive resource) {
    return !resource.hasFailed()
        && !resource.seen.failureIgnored()
        && resource.seen.pendingTask() == null;
  }

  private static boolean endsWithFailure(OperationHistory history) {
    return history.entries().stream()
        .filter(entry -> !entry.isPending() && entry.task() != Task.NOTIFY)
        .max(Comparator.comparingLong(HistoryEntry::callId))
        .filter(entry -> !ExitCode.isHealthy(entry.exitCode()))
        .isPresent();
  }
}
