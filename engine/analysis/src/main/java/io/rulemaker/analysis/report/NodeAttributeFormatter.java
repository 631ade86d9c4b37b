package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Formats the attributes of online nodes, omitting the cluster's internal attributes (SO-46). */
public final class NodeAttributeFormatter {
  /** The name prefixes of internal attributes. */
  private static final List<String> HIDDEN =
      List.of("fail-count-", "last-failure-", "shutdown", "terminate", "standby", "#");

  private NodeAttributeFormatter() {}

  static void write(Cluster cluster, OutlineWriter out) {
    Map<String, Integer> expectedConnectivity = expectedConnectivity(cluster);
    List<Node> nodes = cluster.nodes.stream().filter(node -> !shown(node).isEmpty()).toList();
    if (nodes.isEmpty()) {
      return;
    }
    out.spacer();
    out.begin("Node Attributes");
    for (Node node : nodes) {
      out.begin("Node: " + node.name);
      shown(node)
          .forEach((name, value) -> out.item(text(name, value, expectedConnectivity.get(name))));
      out.end();
    }
    out.end();
  }

  /** Builds the {@code node_attributes} element of the {@code crm_mon} XML format. */
  static Element xml(Cluster cluster) {
    Map<String, Integer> expectedConnectivity = expectedConnectivity(cluster);
    Element list = new Element("node_attributes");
    for (Node node : cluster.nodes) {
      Map<String, String> shown = shown(node);
      if (!shown.isEmpty()) {
        Element entry = list.add(new Element("node").set("name", node.name));
        for (String name : shown.keySet()) {
          entry
              .add(new Element("attribute").set("name", name).set("value", shown.get(name)))
              .set("expected", Objects.toString(expectedConnectivity.get(name), null));
        }
      }
    }
    return list;
  }

  /** Returns the displayed attributes of a node, sorted by name. */
  public static Map<String, String> shown(Node node) {
    if (!node.online()) {
      return Map.of();
    }
    Map<String, String> shown = new TreeMap<>(node.attributes);
    shown.keySet().removeIf(name -> HIDDEN.stream().anyMatch(name::startsWith));
    return shown;
  }

  /** Returns the line of an attribute; the expected connectivity may be null. */
  public static String text(String name, String value, Integer expected) {
    String line = String.format("%-32s\t: %-10s", name, value);
    if (expected == null) {
      return line;
    }
    int reached = Integers.parse(value, 0);
    if (reached <= 0) {
      return line + "\t: Connectivity is lost";
    }
    return reached < expected
        ? line + "\t: Connectivity is degraded (Expected=" + expected + ")"
        : line;
  }

  /** Returns the value that each ping attribute has when all of its target hosts are reachable. */
  public static Map<String, Integer> expectedConnectivity(Cluster cluster) {
    Map<String, Integer> expected = new HashMap<>();
    for (Primitive primitive : cluster.primitives()) {
      String type = primitive.config.agent().type();
      if ("ping".equals(type) || "pingd".equals(type)) {
        Map<String, String> parameters = Parameters.of(cluster, primitive, null);
        String list = parameters.getOrDefault("host_list", "").trim();
        int hosts = list.isEmpty() ? 0 : list.split("[\\s,]+").length;
        int multiplier = Math.max(1, Integers.parse(parameters.get("multiplier"), 1));
        expected.put(parameters.getOrDefault("name", "pingd"), hosts * multiplier);
      }
    }
    return expected;
  }
}
