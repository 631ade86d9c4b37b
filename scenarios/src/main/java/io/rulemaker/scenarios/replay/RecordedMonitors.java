package io.rulemaker.scenarios.replay;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.SimulatedService;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the recurring operations in the history of a recorded cluster. */
final class RecordedMonitors {
  private RecordedMonitors() {}

  /** Returns the actions that restart the recurring operations of the services on a node. */
  static List<PerformOperation> of(Element cib, String node, ActualState actualState) {
    List<PerformOperation> actions = new ArrayList<>();
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      for (Element resource : state.descendants("lrm_resource")) {
        if (node.equals(state.get("uname", state.id()))
            && actualState.service(node, resource.id()) != null) {
          latestResults(resource).forEach(entry -> add(actions, node, resource, entry));
        }
      }
    }
    return actions;
  }

  private static void add(
      List<PerformOperation> actions, String node, Element resource, Element entry) {
    long intervalMs = Integers.parse(entry.get("interval")).orElse(0);
    int exitCode = Integers.parse(entry.get("rc-code"), 0);
    if (intervalMs == 0 || !"0".equals(entry.get("op-status"))) {
      return;
    }
    // A first run that waited for another monitor would be rejected once a leader is elected.
    boolean waits = actions.stream().anyMatch(it -> it.request().resource().equals(resource.id()));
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
            waits ? intervalMs : 0);
    TransitionKey key = new TransitionKey(0, 0, exitCode, SimulatedService.RECORDED);
    actions.add(new PerformOperation(key, 0, node, request));
  }

  /** Returns one entry for each operation; one that has failed before has two. */
  private static Collection<Element> latestResults(Element resource) {
    Map<String, Element> latest = new LinkedHashMap<>();
    for (Element entry : resource.children("lrm_rsc_op")) {
      latest.merge(
          entry.get("operation") + "_" + entry.get("interval"),
          entry,
          (one, other) -> callId(other) > callId(one) ? other : one);
    }
    return latest.values();
  }

  private static int callId(Element entry) {
    return Integers.parse(entry.get("call-id"), 0);
  }
}
