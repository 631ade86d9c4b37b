package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Problem.Code;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the {@code nodes} section (CF-29, CF-30). */
public final class NodeReader {
  private NodeReader() {}

  static void read(Cluster cluster) {
    Element section = cluster.document.section("nodes");
    if (section == null) {
      return;
    }
    for (Element xml : section.children("node")) {
      String type = xml.get("type", "member");
      boolean remote = type.equals("remote");
      if (!remote && !type.equalsIgnoreCase("member")) {
        cluster.error(
            Code.INVALID_VALUE,
            xml,
            "unknown node type '" + type + "'; this and all later nodes are ignored",
            "use member or remote");
        break;
      }
      create(cluster, xml, remote);
    }
  }

  private static void create(Cluster cluster, Element xml, boolean remote) {
    String id = xml.id();
    if (id == null || id.isEmpty()) {
      cluster.error(
          Code.MISSING_SETTING, xml, "the node is ignored because it has no id", "add an id");
      return;
    }
    String name = xml.get("uname", id);
    if (cluster.nodes.named(name) != null || cluster.nodes.withId(id) != null) {
      cluster.error(
          Code.DUPLICATE_ID,
          xml,
          "duplicate node name '" + name + "' or id '" + id + "'; the later node is ignored",
          "remove one of the nodes",
          "node",
          name);
      return;
    }
    Node node = cluster.nodes.create(id, name, remote);
    node.baseScore(cluster.score(xml, xml.get("score")));
    node.unclean(!remote && cluster.options().startupFencing);
    addBuiltIns(cluster, node);
    Map<String, String> attributes = new LinkedHashMap<>(node.attributes);
    NvSets.merge(cluster, xml, "instance_attributes", RuleInput.none(), attributes, null);
    attributes.forEach(node.attributes::putIfAbsent);
    addSiteName(cluster, node);
    node.utilization.putAll(utilization(cluster, xml));
    node.remaining.putAll(node.utilization);
  }

  /** Sets a node's built-in attributes, such as {@code #uname} and {@code #kind} (CF-30). */
  public static void addBuiltIns(Cluster cluster, Node node) {
    node.attributes.put("#uname", node.name);
    node.attributes.put("#id", node.id);
    node.attributes.put("#kind", kind(node));
    String dc = cluster.cib.get("dc-uuid");
    node.attributes.put("#is_dc", Boolean.toString(dc != null && dc.equalsIgnoreCase(node.id)));
    if (cluster.options().clusterName != null) {
      node.attributes.put("#cluster-name", cluster.options().clusterName);
    }
  }

  /** Sets {@code #site-name} if it is absent. Call after reading all other attributes (CF-30). */
  public static void addSiteName(Cluster cluster, Node node) {
    String site = node.attributes.getOrDefault("site-name", cluster.options().clusterName);
    if (site != null) {
      node.attributes.putIfAbsent("#site-name", site);
    }
  }

  private static String kind(Node node) {
    if (!node.remote) {
      return "cluster";
    }
    return node.isGuest() || "container".equals(node.attribute("#kind")) ? "container" : "remote";
  }

  /** Returns the ID of the set of transient attributes that are also capacities of a node. */
  public static String utilizationSet(String node) {
    return "utilization-" + node;
  }

  /** Adds the transient capacities that have no permanent value (ST-2). */
  public static void addTransientUtilization(Cluster cluster, Node node, Element attributes) {
    utilization(cluster, attributes).forEach(node.utilization::putIfAbsent);
    Element set = attributes.child("instance_attributes", "id", utilizationSet(node.name));
    for (Element pair : set == null ? List.<Element>of() : set.children("nvpair")) {
      node.utilization.putIfAbsent(pair.get("name", ""), Integers.parse(pair.get("value", ""), 0));
    }
    node.remaining.putAll(node.utilization);
  }

  /** Merges the utilization blocks of an element. Invalid amounts count as 0 (PL-47). */
  static Map<String, Integer> utilization(Cluster cluster, Element owner) {
    Map<String, Integer> amounts = new LinkedHashMap<>();
    Map<String, String> texts = new LinkedHashMap<>();
    NvSets.merge(cluster, owner, "utilization", RuleInput.none(), texts, null);
    texts.forEach(
        (name, text) -> {
          if (Integers.parse(text).isEmpty()) {
            cluster.error(
                Code.INVALID_UTILIZATION,
                owner,
                "utilization " + name + " '" + text + "' is not an integer; using 0",
                "use an integer");
          }
          amounts.put(name, Integers.parse(text, 0));
        });
    return amounts;
  }
}
