package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.ConnectivityAgent;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.status.StatusDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The failures that a connectivity agent detects. */
record ConnectivityFailures(ConnectivityAgent agent) {

  /** Sets the number of targets that the given nodes can reach. */
  private void reached(Element cib, Collection<String> nodes, int count) {
    StatusDocument status = new StatusDocument(cib);
    for (String node : nodes) {
      status.nodeState(node).setAttribute(agent.attribute(), agent.value(count));
    }
  }

  /**
   * Returns the failure scenarios: one node loses its link or all ping targets, or one ping target
   * becomes unreachable from all nodes. Scenario names omit the hosts and the interface, because
   * some readers of the report are not allowed to view resource parameters.
   */
  List<FailureCase> on(Collection<String> nodes) {
    List<FailureCase> failures = new ArrayList<>();
    if (!agent.monitorsLink()) {
      failures.add(
          new FailureCase(
              "a ping target of " + agent.resource() + " becomes unreachable from all nodes",
              (cib, request) -> reached(cib, nodes, agent.targets() - 1)));
    }
    String event =
        agent.monitorsLink()
            ? " loses the link that " + agent.resource() + " monitors"
            : " cannot reach any ping target";
    for (String node : nodes) {
      failures.add(
          new FailureCase("node " + node + event, (cib, request) -> reached(cib, Set.of(node), 0)));
    }
    return failures;
  }
}
