package io.rulemaker.scenarios.replay;

import io.rulemaker.analysis.survive.ServiceLocations;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scenarios.virtual.ActualState;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The cluster's own view of its state, read from the status and configuration in its CIB. */
final class View {
  private final Element cib;
  private final Cluster cluster;

  View(Scheduler scheduler, Element cib, long nowSeconds) {
    this.cib = cib;
    this.cluster = scheduler.observe(new ClusterSnapshot(cib, nowSeconds));
  }

  /** Returns the configured top-level resources, each with its primitives. */
  static Map<String, List<String>> resources(Element cib) {
    Map<String, List<String>> resources = new LinkedHashMap<>();
    Element section = cib.getOrCreateChild("configuration").getOrCreateChild("resources");
    for (Element top : section.children()) {
      if (!top.is("template")) {
        resources.put(top.id(), primitives(top));
      }
    }
    return resources;
  }

  /**
   * Returns the primitives of a resource at any nesting level, or the given id itself if the
   * resource is unknown.
   */
  static List<String> primitives(Element cib, String resource) {
    List<String> found = new ArrayList<>();
    cib.getOrCreateChild("configuration")
        .getOrCreateChild("resources")
        .walk(
            element -> {
              if (resource.equals(element.id()) && found.isEmpty()) {
                found.addAll(primitives(element));
              }
            });
    return found.isEmpty() ? List.of(resource) : found;
  }

  /** Returns whether a resource is configured at any level. */
  static boolean isConfigured(Element cib, String resource) {
    boolean[] found = {false};
    cib.getOrCreateChild("configuration")
        .getOrCreateChild("resources")
        .walk(element -> found[0] |= resource.equals(element.id()));
    return found[0];
  }

  private static List<String> primitives(Element resource) {
    List<String> ids = new ArrayList<>();
    resource.walk(
        element -> {
          if (element.is("primitive")) {
            ids.add(element.id());
          }
        });
    return ids;
  }

  /** Returns the nodes on which each service runs according to the cluster status. */
  Map<String, Set<String>> services() {
    return ServiceLocations.of(cluster);
  }

  /**
   * Returns the nodes on which a primitive or its instances run according to the cluster status.
   */
  Set<String> nodesOf(String primitive) {
    Set<String> nodes = new TreeSet<>();
    for (Primitive instance : instances(primitive)) {
      for (Node node : instance.seen.activeOn) {
        if (node.online() || node.unclean()) {
          nodes.add(node.name);
        }
      }
    }
    return nodes;
  }

  /** Returns whether the cluster shows a flag for a primitive, or one of its instances. */
  boolean hasStatusFlag(String primitive, String flag) {
    for (Primitive instance : instances(primitive)) {
      boolean flagged =
          switch (flag) {
            case "blocked" -> instance.isBlocked();
            case "unmanaged" -> !instance.isManaged();
            default -> instance.hasFailed();
          };
      if (flagged) {
        return true;
      }
    }
    return false;
  }

  private List<Primitive> instances(String primitive) {
    List<Primitive> instances = new ArrayList<>();
    for (Resource top : cluster.resources) {
      for (Primitive instance : top.primitives()) {
        if (ActualState.isInstanceOfResource(primitive, instance.id)) {
          instances.add(instance);
        }
      }
    }
    return instances;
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

  /**
   * Returns a resource's fail count on a node, summed over all operations: a number or INFINITY.
   */
  String failCount(String resource, String nodeName) {
    int sum = 0;
    for (Element state : cib.getOrCreateChild("status").children("node_state")) {
      if (!nodeName.equals(state.get("uname")) || state.child("transient_attributes") == null) {
        continue;
      }
      Element attributes = state.child("transient_attributes");
      for (var each : NameValueBlocks.all(attributes, "instance_attributes").entrySet()) {
        if (each.getKey().startsWith("fail-count-" + resource + "#")) {
          sum = Score.add(sum, Score.parse(each.getValue()).orElse(0));
        }
      }
    }
    return Score.text(sum);
  }

  /** Returns the names of the online cluster members. */
  List<String> onlineNodes() {
    List<String> names = new ArrayList<>();
    for (Node node : cluster.nodes) {
      if (!node.remote && node.online()) {
        names.add(node.name);
      }
    }
    return names;
  }

  /** Initializes the simulated actual state from the cluster status. */
  void transferTo(ActualState actualState) {
    for (Resource top : cluster.resources) {
      for (Primitive instance : top.primitives()) {
        for (Node node : instance.seen.activeOn) {
          boolean promoted = instance.role() == Role.PROMOTED;
          if (node.online()) {
            actualState.place(
                node.name, instance.historyId(), new ActualState.Service(promoted, 0));
          }
        }
      }
    }
  }
}
