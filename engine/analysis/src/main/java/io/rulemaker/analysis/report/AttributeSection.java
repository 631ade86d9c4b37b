package io.rulemaker.analysis.report;

import io.rulemaker.analysis.report.HtmlOutline.Span;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.config.Parameters;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the attributes of online nodes, omitting the cluster's internal attributes (SO-46). */
record AttributeSection(View view, Page page) {
  /** The name prefixes of internal attributes. */
  private static final List<String> HIDDEN =
      List.of("fail-count-", "last-failure-", "shutdown", "terminate", "standby", "#");

  void write() {
    List<Node> nodes = view.nodes().stream().filter(node -> !shown(node).isEmpty()).toList();
    if (nodes.isEmpty()) {
      return;
    }
    Map<String, Integer> expected = expectedConnectivity(view.cluster());
    page.begin("Node Attributes");
    XmlNode list = page.xml.add("node_attributes");
    for (Node node : nodes) {
      page.beginNode(NodeSection.name(view, node));
      XmlNode xml = list.add("node").set("name", node.name);
      shown(node)
          .forEach(
              (name, value) -> {
                Integer full = runsPing(node) ? expected.get(name) : null;
                writeAttribute(name, value, full);
                xml.add("attribute").set("name", name).set("value", value).set("expected", full);
              });
      page.text.end();
    }
    page.text.end();
  }

  private void writeAttribute(String name, String value, Integer expected) {
    int reached = Integers.parse(value, 0);
    if (!page.isHtml()) {
      page.text.item(text(name, value, expected));
    } else if (expected == null) {
      page.text.item(name + ": " + value);
    } else if (reached >= Math.max(1, expected)) {
      page.item(List.of(Span.plain(name + ": " + value)));
    } else {
      String state = reached <= 0 ? "lost)" : "degraded -- expected " + expected;
      page.item(List.of(Span.plain(name + ": " + value), Span.bold("(connectivity is " + state)));
    }
  }

  private static boolean runsPing(Node node) {
    return node.active.stream()
        .map(resource -> resource.config.agent().type())
        .anyMatch(type -> "ping".equals(type) || "pingd".equals(type));
  }

  /** Returns the displayed attributes of a node, sorted by name. */
  private static Map<String, String> shown(Node node) {
    if (!node.online()) {
      return Map.of();
    }
    Map<String, String> shown = new TreeMap<>(node.attributes);
    shown.keySet().removeIf(name -> HIDDEN.stream().anyMatch(name::startsWith));
    return shown;
  }

  /** Returns the line of an attribute; the expected connectivity may be null. */
  private static String text(String name, String value, Integer expected) {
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
  private static Map<String, Integer> expectedConnectivity(Cluster cluster) {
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
