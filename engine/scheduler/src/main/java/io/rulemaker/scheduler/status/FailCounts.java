package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailureAttributes;
import io.rulemaker.scheduler.model.FailureAttributes.Failures;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.OperationDefinition;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.List;

/** Fail counts of resources on nodes (ST-40 to ST-42). */
public final class FailCounts {
  private FailCounts() {}

  /**
   * Returns the fail count of a resource on a node; 1000000 means INFINITY.
   *
   * @param effective whether to exclude expired failures (ST-42)
   * @param withLaunched whether to include the fail counts of launched resources
   */
  public static int of(
      Cluster cluster, Resource resource, Node node, boolean effective, boolean withLaunched) {
    int count = count(cluster, resource, node, effective, null);
    if (withLaunched && !resource.launched.isEmpty() && resource.enclosingBundle() == null) {
      for (Resource launched : resource.launched) {
        count = Score.add(count, of(cluster, launched, node, effective, true));
      }
    }
    return count;
  }

  /**
   * Returns the fail count of a resource, excluding the resources that it launches. As a side
   * effect, a failure with {@code on-fail="block"} disables the resource's failure timeout (ST-41).
   *
   * @param entry the single history entry to check for a blocked failure; null to check all
   */
  static int count(
      Cluster cluster, Resource resource, Node node, boolean effective, OperationEntry entry) {
    Failures failures = recorded(resource, node);
    if (failures.count() == 0) {
      return 0;
    }
    if (resource.seen.failureTimeoutMs() > 0
        && resource instanceof Primitive primitive
        && hasBlockedFailure(cluster, primitive, node, entry)) {
      resource.seen.preventFailureExpiry();
    }
    return effective && expired(cluster, resource, failures) ? 0 : failures.count();
  }

  private static boolean expired(Cluster cluster, Resource resource, Failures failures) {
    long timeoutSeconds = Durations.toSeconds(resource.seen.failureTimeoutMs());
    return timeoutSeconds > 0
        && failures.lastFailure() > 0
        && cluster.now > failures.lastFailure() + timeoutSeconds;
  }

  public static List<Node> nodes(Cluster cluster) {
    return cluster.nodes.stream().filter(node -> !node.failures().isEmpty()).toList();
  }

  /** Returns the failures of a resource as recorded in the node's attributes. */
  public static Failures recorded(Resource resource, Node node) {
    FailureAttributes records = node.failures();
    if (records.isEmpty()) {
      return Failures.NONE;
    }
    String name = resource.historyId();
    return resource.isUnique() ? records.of(name) : records.forAnyInstance(name);
  }

  /**
   * Returns whether an operation with {@code on-fail="block"} has failed on the node. Such a
   * failure never expires (ST-41).
   *
   * @param only the single history entry to check; null to check all entries on the node
   */
  private static boolean hasBlockedFailure(
      Cluster cluster, Primitive resource, Node node, OperationEntry only) {
    if (resource.operations.stream().noneMatch(FailCounts::blocks)) {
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
