package io.rulemaker.controller;

import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.FailCountWriter;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.rules.control.EndedBadly;
import io.rulemaker.rules.control.FailureCount;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Manages fail counts, which are transient attributes of the affected node (L-15, L-27). */
public final class FailCountAttributes {
  private static final String COUNT = "fail-count-";
  private static final String TIME = "last-failure-";

  private final PolicySet policies;

  FailCountAttributes(PolicySet policies) {
    this.policies = policies;
  }

  /**
   * Records a failed operation; the policies determine how much the fail count increases.
   *
   * @param repeated whether this is a later run of a recurring operation, which Pacemaker counts
   *     even with {@code on-fail=ignore}
   */
  void count(
      NodeState nodeState,
      OperationRequest request,
      boolean repeated,
      boolean startFailureIsFatal,
      long nowSeconds) {
    boolean ignored = !repeated && "ignore".equals(request.meta().get("on_fail"));
    EndedBadly failure =
        new EndedBadly(request.task(), request.recurring(), ignored, startFailureIsFatal);
    FailureCount count = policies.askOne(Phase.CONTROL, failure, FailureCount.class);
    if (count == null) {
      return;
    }
    String operation = request.resource() + "#" + request.task() + "_" + request.intervalMs();
    switch (count.amount()) {
      case TIME_ONLY -> {}
      case ONE -> increment(nodeState, operation, nowSeconds);
      case INFINITY -> nodeState.setAttribute(COUNT + operation, Score.text(Score.INFINITY));
    }
    nodeState.setAttribute(TIME + operation, Long.toString(nowSeconds));
  }

  /** Counts one failure of an operation, which is named {@code RESOURCE#TASK_INTERVAL}. */
  static void increment(NodeState nodeState, String operation, long nowSeconds) {
    String old = nodeState.attribute(COUNT + operation);
    nodeState.setAttribute(COUNT + operation, FailCountWriter.incrementCount(old));
    nodeState.setAttribute(TIME + operation, Long.toString(nowSeconds));
  }

  /** Returns the resources that have a fail count on a node. */
  static List<String> resources(NodeState nodeState) {
    return nodeState
        .attributeNames(COUNT)
        .map(name -> name.substring(COUNT.length()).replaceFirst("#.*", ""))
        .distinct()
        .toList();
  }

  static boolean any(NodeState nodeState, String resource) {
    return !names(nodeState, resource, COUNT).isEmpty();
  }

  /**
   * Removes the fail count and last-failure attributes of a resource, or of one operation if {@code
   * #TASK_INTERVAL} is appended. Returns true if any existed.
   */
  static boolean clear(NodeState nodeState, String resource) {
    List<String> names = names(nodeState, resource, COUNT);
    names.addAll(names(nodeState, resource, TIME));
    names.forEach(name -> nodeState.setAttribute(name, null));
    return !names.isEmpty();
  }

  /**
   * Clears the failures of a resource on a node, together with the last result of the failed
   * operation. Removing that result makes the next decision reschedule the operation. Otherwise a
   * persistent failure would go unnoticed, because nodes report only changed results.
   *
   * @return whether a failure was recorded
   */
  public static boolean forget(StatusDocument status, NodeState state, String resource) {
    boolean any = clear(state, resource);
    for (OperationHistory history : status.histories(state, resource)) {
      any |= history.removeFailure();
    }
    return any;
  }

  private static List<String> names(NodeState nodeState, String resource, String prefix) {
    return nodeState
        .attributeNames(prefix)
        .filter(name -> name.startsWith(prefix + resource + "#") || name.equals(prefix + resource))
        .collect(Collectors.toCollection(ArrayList::new));
  }
}
