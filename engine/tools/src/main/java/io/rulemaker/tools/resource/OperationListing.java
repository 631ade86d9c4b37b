package io.rulemaker.tools.resource;

import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.Times;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Prints the recorded operations, by node and resource. */
record OperationListing(Request request) {

  /** Returns the {@code lrm_resource} elements of a node. */
  static List<Element> histories(Cluster cluster, String node) {
    return cluster.nodeStates().stream()
        .filter(state -> node.equals(state.get("uname")))
        .flatMap(state -> state.descendants("lrm_resource").stream())
        .toList();
  }

  void print(boolean activeOnly) {
    ResourceOptions options = request.options;
    if (options.resource != null) {
      request.resource();
    }
    XmlNode list = null;
    OutlineWriter out = null;
    for (Element state : request.cluster().nodeStates()) {
      Node node = request.cluster().nodes.withId(state.id());
      if (node == null
          || (options.node != null && !options.node.equalsIgnoreCase(node.name))
          || !(node.online() || request.cluster().options().fencingEnabled)) {
        continue;
      }
      for (Element history : state.descendants("lrm_resource")) {
        if (options.resource == null || options.resource.equals(history.id())) {
          for (Element entry : entries(history, activeOnly)) {
            if (list == null) {
              list = request.output.xml().add("operations");
              out = request.list("Resource Operations");
            }
            out.item(describe(entry, node, list.add("operation")));
          }
        }
      }
    }
  }

  private static String agentText(AgentName agent) {
    return "%s:%s:%s"
        .formatted(agent.agentClass(), Objects.toString(agent.provider(), ""), agent.type());
  }

  private static List<Element> entries(Element history, boolean activeOnly) {
    List<Element> entries = new ArrayList<>(history.children("lrm_rsc_op"));
    entries.sort(
        Comparator.comparingLong(entry -> Long.parseLong(entry.get("call-id", "0")) & 0xffffffffL));
    int start = -1;
    int stop = -1;
    int impliedStart = -1;
    for (int i = 0; i < entries.size(); i++) {
      Element entry = entries.get(i);
      switch (entry.get("operation", "")) {
        case "stop" -> stop = entry.get("op-status", "").equals("0") ? i : stop;
        case "start", "migrate_from" -> start = i;
        case "promote", "demote" -> impliedStart = i;
        case "monitor" ->
            impliedStart =
                impliedStart <= stop && entry.get("rc-code", "").matches("[08]") ? i : impliedStart;
        default -> {}
      }
    }
    start = start < 0 ? impliedStart : start;
    if (!activeOnly) {
      return entries;
    }
    return start < stop ? List.of() : entries.subList(Math.max(start, 0), entries.size());
  }

  /** Describes an operation in the attributes of an element, and returns it as text. */
  private String describe(Element entry, Node node, XmlNode xml) {
    String id = entry.parent().id();
    String key = entry.get("operation_key", entry.id());
    String status =
        PacemakerRelease.EMULATED
            .view(request.cluster())
            .stateText(Integers.parse(entry.get("op-status"), -1));
    xml.set("op", key)
        .set("node", node.name)
        .set("call", entry.get("call-id"))
        .set("rc", entry.get("rc-code"))
        .set("status", status);
    Optional<Resource> resource = Request.find(request.cluster(), id);
    resource.ifPresent(
        found ->
            xml.set("rsc", Listings.displayId(found))
                .set("agent", agentText(found.config.agent())));
    String times = "";
    if (entry.has("last-rc-change")) {
      String time = request.output.times().calendar(Times.read(entry, "last-rc-change"));
      xml.set("last-rc-change", time).set("exec-time", entry.get("exec-time"));
      times = ", last-rc-change='%s', exec=%sms".formatted(time, entry.get("exec-time"));
    }
    return "%s: %s (node=%s, call=%s, rc=%s%s): %s"
        .formatted(
            resource.map(new Listings(request)::summary).orElse("Unknown resource " + id),
            key,
            node.name,
            entry.get("call-id"),
            entry.get("rc-code"),
            times,
            status);
  }
}
