package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The hosts that an {@code ocf:pacemaker:ping} resource pings, and the node attribute that records
 * how many of them a node can reach.
 *
 * @param attribute the name of the node attribute
 * @param multiplier the value added for each reachable host
 */
record PingTargets(String resource, String attribute, int multiplier, List<String> hosts) {

  static List<PingTargets> of(Cluster cluster) {
    return cluster.primitives().stream()
        .filter(primitive -> "ping".equals(primitive.config.agent().type()))
        .filter(primitive -> "pacemaker".equals(primitive.config.agent().provider()))
        .map(primitive -> of(primitive, Parameters.of(cluster, primitive, null)))
        .distinct()
        .toList();
  }

  private static PingTargets of(Primitive primitive, Map<String, String> parameters) {
    return new PingTargets(
        InstanceIds.stripInstanceNumber(primitive.id),
        parameters.getOrDefault("name", "pingd"),
        Integers.parse(parameters.get("multiplier"), 1),
        List.of(parameters.getOrDefault("host_list", "").trim().split("\\s+")));
  }

  /** Sets the number of hosts that the given nodes can reach. */
  void reached(Element cib, Collection<String> nodes, int count) {
    StatusDocument status = new StatusDocument(cib);
    for (String node : nodes) {
      StatusDocument.setTransientAttribute(
          status.nodeState(node), attribute, Integer.toString(count * multiplier));
    }
  }

  /**
   * Returns the ping failure scenarios: one target becomes unreachable from all nodes, or one node
   * loses all targets. Scenario names omit the hosts, because some readers of the report are not
   * allowed to view resource parameters.
   */
  List<FailureCase> failures(Collection<String> nodes) {
    List<FailureCase> failures = new ArrayList<>();
    failures.add(
        new FailureCase(
            "a ping target of " + resource + " becomes unreachable from all nodes",
            (cib, request) -> reached(cib, nodes, hosts.size() - 1)));
    for (String node : nodes) {
      failures.add(
          new FailureCase(
              "node " + node + " cannot reach any ping target",
              (cib, request) -> reached(cib, Set.of(node), 0)));
    }
    return failures;
  }
}
