package io.rulemaker.membership;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationRequest;
import java.util.List;

/** Builds scripted clusters from crmsh text, and describes what their agents have done. */
final class CrmshClusters {
  private CrmshClusters() {}

  /** Returns the members a, b and c and the executor x, which are not started yet. */
  static ScriptedCluster of(String configuration) throws CibException {
    String cib =
        ScriptedCluster.text(
            ClusterReader.parse(configuration, "test.crm", ClusterReader.Status.NONE));
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c");
    cluster.addExecutor("x");
    return cluster;
  }

  /** Returns the recorded actions that change a service, each as {@code TASK RESOURCE NODE}. */
  static List<String> changes(ScriptedCluster cluster) {
    return cluster.performed.stream()
        .map(PerformOperation::request)
        .filter(request -> List.of("start", "stop", "promote", "demote").contains(request.task()))
        .filter(request -> !request.agent().isFenceDevice())
        .map(CrmshClusters::describe)
        .toList();
  }

  private static String describe(OperationRequest request) {
    return request.task() + " " + request.resource() + " " + request.node();
  }
}
