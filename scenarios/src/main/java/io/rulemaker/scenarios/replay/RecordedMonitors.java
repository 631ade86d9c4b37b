package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.scenarios.virtual.ActualState;
import io.rulemaker.scenarios.virtual.SimulatedService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the recurring operations in the history of a recorded cluster. */
final class RecordedMonitors {
  private RecordedMonitors() {}

  /**
   * Returns the actions that restart a node's recorded recurring operations, for the services
   * running there.
   */
  static List<PerformOperation> of(Element cib, String node, ActualState actualState) {
    List<PerformOperation> actions = new ArrayList<>();
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      Element lrm = state.child("lrm");
      Element resources = lrm == null ? null : lrm.child("lrm_resources");
      if (resources == null || !node.equals(state.get("uname", state.id()))) {
        continue;
      }
      for (Element resource : resources.children("lrm_resource")) {
        if (actualState.service(node, resource.id()) != null) {
          resource.children("lrm_rsc_op").forEach(entry -> add(actions, node, resource, entry));
        }
      }
    }
    return actions;
  }

  private static void add(
      List<PerformOperation> actions, String node, Element resource, Element entry) {
    long intervalMs = number(entry.get("interval"));
    long exitCode = number(entry.get("rc-code"));
    if (intervalMs == 0 || !"0".equals(entry.get("op-status"))) {
      return;
    }
    OperationRequest request =
        new OperationRequest(
            resource.id(),
            new AgentId(resource.get("class"), resource.get("provider"), resource.get("type")),
            entry.get("operation", "monitor"),
            intervalMs,
            node,
            Map.of(),
            Map.of(),
            OperationRequest.DEFAULT_TIMEOUT_MS,
            0);
    actions.add(
        new PerformOperation(
            new TransitionKey(0, 0, (int) exitCode, SimulatedService.RECORDED), 0, node, request));
  }

  private static long number(String text) {
    try {
      return text == null ? 0 : Long.parseLong(text.trim());
    } catch (NumberFormatException e) {
      return 0; // treat an unparsable entry as non-recurring
    }
  }
}
