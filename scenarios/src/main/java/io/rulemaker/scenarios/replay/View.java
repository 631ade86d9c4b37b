package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.SchedulerSession;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.simulator.ActualState;
import io.rulemaker.simulator.CibQueries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The cluster's own view of its state, read from the status and configuration in its CIB. */
record View(Element cib, Cluster cluster) {

  View(SchedulerSession scheduler, Element cib, long nowSeconds) {
    this(cib, observe(scheduler, new ClusterSnapshot(cib, nowSeconds)));
  }

  private static Cluster observe(SchedulerSession scheduler, ClusterSnapshot snapshot) {
    try {
      return scheduler.observe(snapshot, PlacementRecorder.NONE);
    } catch (PolicyFailure e) {
      // Use the built-in policies; the leader will disable the failing file in its next decision.
      return new Scheduler(PolicySet.builtIn()).observe(snapshot);
    }
  }

  /** Returns the configured top-level resources, each with its primitives. */
  static Map<String, List<String>> resources(Element cib) {
    Map<String, List<String>> resources = new LinkedHashMap<>();
    for (Element top : CibQueries.section(cib, "resources").children()) {
      if (!top.is("template")) {
        resources.put(top.id(), top.descendants("primitive").stream().map(Element::id).toList());
      }
    }
    return resources;
  }

  /** Returns the nodes of each running service, or of each instance of a unique clone. */
  Map<String, Set<String>> places() {
    return ServiceLocations.ofInstances(cluster);
  }

  /** Returns the nodes on which a primitive or its instances run according to the status. */
  Set<String> nodesOf(String primitive) {
    return new TreeSet<>(instancesOf(primitive));
  }

  /** Like {@link #nodesOf}, but lists a node once for each instance on it. */
  List<String> instancesOf(String primitive) {
    return instances(primitive)
        .flatMap(instance -> instance.seen.activeOn.stream())
        .filter(node -> node.online() || node.unclean())
        .map(node -> node.name)
        .sorted()
        .toList();
  }

  /**
   * Returns whether any instance of a primitive has the given status flag: {@code blocked}, {@code
   * unmanaged} or {@code failed}.
   */
  boolean hasStatusFlag(String primitive, String flag) {
    return switch (flag) {
      case "blocked" -> instances(primitive).anyMatch(Primitive::isBlocked);
      case "unmanaged" -> !instances(primitive).allMatch(Primitive::isManaged);
      default -> instances(primitive).anyMatch(Primitive::hasFailed);
    };
  }

  private Stream<Primitive> instances(String primitive) {
    return cluster.primitives().stream()
        .filter(instance -> ActualState.isInstanceOfResource(primitive, instance.id));
  }

  /** Returns the name of a node's state, or null if there is no such node. */
  String nodeState(String name) {
    Node node = cluster.nodes.named(name);
    if (node == null) {
      return null;
    }
    if (node.unclean()) {
      return "unclean";
    }
    if (node.pending()) {
      return "pending";
    }
    if (!node.online()) {
      return "offline";
    }
    if (node.maintenance()) {
      return "maintenance";
    }
    return node.standby() || node.standbyOnFail() ? "standby" : "online";
  }

  /** Returns the total fail count of primitives on a node: a number or INFINITY. */
  String failCount(List<String> primitives, String nodeName) {
    int sum = 0;
    for (var each : NodeState.of(cib, nodeName).attributes().entrySet()) {
      if (primitives.stream().anyMatch(id -> each.getKey().startsWith("fail-count-" + id + "#"))) {
        sum = Score.add(sum, Score.parse(each.getValue()).orElse(0));
      }
    }
    return Score.text(sum);
  }

  /** Returns the names of the online cluster members. */
  List<String> onlineNodes() {
    return cluster.nodes.stream()
        .filter(node -> !node.remote && node.online())
        .map(node -> node.name)
        .toList();
  }

  /** Initializes the simulated actual state from the cluster status. */
  void transferTo(ActualState actualState) {
    for (Primitive instance : cluster.primitives()) {
      ActualState.Service service = new ActualState.Service(instance.role() == Role.PROMOTED, 0);
      instance.seen.activeOn.stream()
          .filter(Node::online)
          .forEach(node -> actualState.place(node.name, instance.historyId(), service));
    }
  }
}
