package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailureAttributes;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.status.FailCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes the fail counts of resources by node.
 *
 * @param withOperations whether to list every resource with its recorded operations
 */
public record HistorySection(View view, Page page, boolean withOperations) {

  public void write() {
    Cluster cluster = view.cluster();
    Map<String, Primitive> byName = new HashMap<>();
    for (Primitive primitive : cluster.primitives()) {
      byName.put(primitive.id, primitive);
      byName.putIfAbsent(primitive.historyId(), primitive);
      byName.putIfAbsent(InstanceIds.stripInstanceNumber(primitive.id), primitive);
    }
    XmlNode xml = null;
    for (Element state : cluster.nodeStates()) {
      Node node = cluster.nodes.withId(state.id());
      if (node != null && node.online() && view.selection().hasNode(node.name)) {
        if (xml == null) {
          page.begin(withOperations ? "Operations" : "Migration Summary");
          xml = page.xml.add("node_history");
        }
        writeNode(node, state, byName, xml);
      }
    }
    if (xml != null) {
      page.text.end();
    }
  }

  private void writeNode(Node node, Element state, Map<String, Primitive> byName, XmlNode list) {
    XmlNode xml = null;
    for (Element history : histories(node, state)) {
      Primitive resource = byName.get(history.id());
      if (resource != null && isSelected(resource) && isShown(resource, node, history)) {
        if (xml == null) {
          page.beginNode(NodeSection.name(view, node));
          xml = list.add("node").set("name", node.name);
        }
        writeResource(resource, node, history, xml.add("resource_history"));
      }
    }
    if (xml != null) {
      page.text.end();
    }
  }

  /** Returns a node's histories. The native commands also list a fail count that has none. */
  private List<Element> histories(Node node, Element state) {
    List<Element> histories = new ArrayList<>(state.descendants("lrm_resource"));
    if (view.shows(Show.ALL_FAILURES) && !node.failures().isEmpty()) {
      Set<String> ids = new HashSet<>();
      histories.forEach(history -> ids.add(InstanceIds.stripInstanceNumber(history.id())));
      for (Primitive primitive : view.cluster().primitives()) {
        if (ids.add(InstanceIds.stripInstanceNumber(primitive.id))) {
          histories.add(new Element("lrm_resource").set("id", DisplayNames.shown(primitive)));
        }
      }
    }
    return histories;
  }

  private boolean isSelected(Primitive resource) {
    Resource root = resource.rootIncludingBundle();
    return view.selection().covers(root instanceof Group ? resource : root);
  }

  private boolean isShown(Primitive resource, Node node, Element history) {
    boolean failed = FailCounts.recorded(resource, node).count() > 0;
    return withOperations
        ? !operations(history).isEmpty() || (failed && view.shows(Show.ALL_FAILURES))
        : failed;
  }

  private void writeResource(Primitive resource, Node node, Element history, XmlNode xml) {
    FailureAttributes.Failures failures = FailCounts.recorded(resource, node);
    int threshold = view.cluster().migrationThreshold(resource);
    String id = withOperations ? DisplayNames.shown(resource) : history.id();
    String line = id + ": migration-threshold=" + threshold;
    xml.set("id", id).set("orphan", false).set("migration-threshold", threshold);
    if (failures.count() > 0) {
      line += " fail-count=" + failures.count();
      xml.set("fail-count", failures.count());
      if (failures.lastFailure() > 0) {
        String time = page.times.calendar(failures.lastFailure());
        line += " last-failure='" + time + "'";
        xml.set("last-failure", time);
      }
    }
    if (withOperations) {
      page.text.begin(line);
      operations(history).forEach(entry -> writeOperation(entry, xml.add("operation_history")));
      page.text.end();
    } else {
      page.text.item(line);
    }
  }

  /** Returns the operations in call order, without notifications and probes that found nothing. */
  private static List<Element> operations(Element history) {
    return history.children("lrm_rsc_op").stream()
        .filter(entry -> !task(entry).equals("notify"))
        .filter(entry -> !task(entry).equals("probe") || exitCode(entry) != ExitCode.NOT_RUNNING)
        .sorted(Comparator.comparing(HistorySection::position))
        .toList();
  }

  private static int position(Element entry) {
    int call = Integers.parse(entry.get("call-id"), -1);
    return call < 0 ? Integer.MAX_VALUE : call;
  }

  static String task(Element entry) {
    String task = entry.get("operation", "");
    return task.equals("monitor") && entry.get("interval", "0").equals("0") ? "probe" : task;
  }

  static int exitCode(Element entry) {
    return Integers.parse(entry.get("rc-code"), 0);
  }

  private void writeOperation(Element entry, XmlNode xml) {
    int code = exitCode(entry);
    String result = view.exitText(code);
    Map<String, String> values = new LinkedHashMap<>();
    if (!entry.get("interval", "0").equals("0")) {
      values.put("interval", entry.get("interval") + "ms");
    }
    if (view.shows(Show.TIMING)) {
      long changed = Times.read(entry, "last-rc-change");
      if (changed > 0) {
        values.put("last-rc-change", page.times.calendar(changed));
      }
      Stream.of("exec-time", "queue-time")
          .filter(entry::has)
          .forEach(name -> values.put(name, entry.get(name) + "ms"));
    }
    xml.set("call", entry.get("call-id")).set("task", task(entry));
    xml.set("rc", code).set("rc_text", result);
    values.forEach(xml::set);
    StringBuilder details = new StringBuilder();
    values.forEach((name, value) -> details.append(" %s=\"%s\"".formatted(name, value)));
    if (view.shows(Show.TIMING) || (view.shows(Show.ALL_FAILURES) && code != 0)) {
      details.append(" rc=%d (%s)".formatted(code, result));
    }
    page.text.item(
        "(%s) %s%s"
            .formatted(entry.get("call-id"), task(entry), details.isEmpty() ? "" : ":" + details));
  }
}
