package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats the attributes of online nodes, omitting the cluster's internal attributes (SO-46). */
final class NodeAttributeFormatter {
  /** The name prefixes of internal attributes. */
  private static final List<String> HIDDEN =
      List.of("fail-count-", "last-failure-", "shutdown", "terminate", "standby", "#");

  private NodeAttributeFormatter() {}

  static void write(Cluster cluster, OutlineWriter out) {
    Map<String, Integer> expectedConnectivity = expectedConnectivity(cluster);
    boolean open = false;
    for (Node node : cluster.nodes) {
      Map<String, String> shown = shown(node);
      if (shown.isEmpty()) {
        continue;
      }
      if (!open) {
        out.spacer();
        out.begin("Node Attributes");
        open = true;
      }
      out.begin("Node: " + node.name);
      shown.forEach((name, value) -> out.item(text(name, value, expectedConnectivity.get(name))));
      out.end();
    }
    if (open) {
      out.end();
    }
  }

  /** Builds the {@code node_attributes} element of the {@code crm_mon} XML format. */
  static Element xml(Cluster cluster) {
    Map<String, Integer> expectedConnectivity = expectedConnectivity(cluster);
    Element list = new Element("node_attributes");
    for (Node node : cluster.nodes) {
      Map<String, String> shown = shown(node);
      if (!shown.isEmpty()) {
        Element entry = list.add(new Element("node").set("name", node.name));
        shown.forEach(
            (name, value) -> {
              Integer expected = expectedConnectivity.get(name);
              entry
                  .add(new Element("attribute").set("name", name).set("value", value))
                  .set("expected", expected == null ? null : expected.toString());
            });
      }
    }
    return list;
  }

  private static Map<String, String> shown(Node node) {
    if (!node.online()) {
      return Map.of();
    }
    Map<String, String> shown = new TreeMap<>();
    node.attributes.forEach(
        (name, value) -> {
          if (HIDDEN.stream().noneMatch(name::startsWith)) {
            shown.put(name, value);
          }
        });
    return shown;
  }

  private static String text(String name, String value, Integer expected) {
    String line = String.format("%-32s\t: %-10s", name, value);
    if (expected == null) {
      return line;
    }
    int reached = number(value);
    if (reached <= 0) {
      return line + "\t: Connectivity is lost";
    }
    return reached < expected
        ? line + "\t: Connectivity is degraded (Expected=" + expected + ")"
        : line;
  }

  /**
   * Returns, for each attribute written by a ping resource, its expected value when all hosts are
   * reachable.
   */
  private static Map<String, Integer> expectedConnectivity(Cluster cluster) {
    Map<String, Integer> expected = new HashMap<>();
    for (Resource top : cluster.resources) {
      for (Primitive primitive : top.primitives()) {
        String type = primitive.config.agent().type();
        if ("ping".equals(type) || "pingd".equals(type)) {
          Map<String, String> parameters = Parameters.of(cluster, primitive, null);
          int hosts = parameters.getOrDefault("host_list", "").trim().split("[\\s,]+").length;
          int multiplier = Math.max(1, number(parameters.getOrDefault("multiplier", "1")));
          expected.put(parameters.getOrDefault("name", "pingd"), hosts * multiplier);
        }
      }
    }
    return expected;
  }

  private static int number(String text) {
    try {
      return Integer.parseInt(text.trim());
    } catch (NumberFormatException e) {
      return 0; // a non-numeric value counts as 0
    }
  }
}
