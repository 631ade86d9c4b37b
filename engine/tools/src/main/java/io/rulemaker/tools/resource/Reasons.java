package io.rulemaker.tools.resource;

import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;

/** Reports whether resources run, and the settings that keep them from running. */
record Reasons(Request request) {

  void print() {
    Resource resource = request.options.resource == null ? null : request.resource();
    Node node = request.node().orElse(null);
    XmlNode xml = request.output.xml().add("reason");
    if (resource != null) {
      boolean running = describe(resource, node, request.list("Resource Reasons"));
      xml.set("running", node == null ? running : null)
          .set("running_on", node != null && running ? node.name : null);
      check(resource, node, xml);
      return;
    }
    XmlNode list = xml.add("resources");
    OutlineWriter out = request.list("Resource Reasons");
    for (Resource each : node == null ? request.cluster().resources : node.active) {
      XmlNode entry =
          list.add("resource").set("id", each.id).set("running", describe(each, node, out));
      check(each, node, entry.set("host", node == null ? null : node.name));
    }
  }

  private boolean describe(Resource resource, Node node, OutlineWriter out) {
    List<Node> active = Request.activeNodes(resource);
    boolean running = node == null ? !active.isEmpty() : active.contains(node);
    out.item(
        "reason",
        "Resource %s is %srunning%s"
            .formatted(
                resource.id, running ? "" : "not ", node == null ? "" : " on host " + node.name));
    return running;
  }

  /** Reports the settings that restrict a resource on a node, or on all nodes if it is null. */
  void check(Resource resource, Node node, XmlNode parent) {
    Resource top = resource.top();
    XmlNode xml = parent.add("check").set("id", top.id);
    Role target = Role.parse(resource.config.meta("target-role")).orElse(null);
    if (target == Role.STOPPED) {
      report(
          xml,
          "remain_stopped",
          true,
          "Configuration specifies '%s' should remain stopped",
          top.id);
    }
    if (target == Role.UNPROMOTED && top.config.promotable()) {
      report(
          xml, "promotable", false, "Configuration specifies '%s' should not be promoted", top.id);
    }
    if (Booleans.isFalse(resource.config.meta("is-managed"))) {
      report(
          xml,
          "unmanaged",
          true,
          "Configuration prevents cluster from stopping or starting unmanaged '%s'",
          top.id);
    }
    if (resource.seen.lock() != null) {
      String holder = resource.seen.lock().node().name;
      report(xml, "locked-to", holder, "'%s' is locked to node %s due to shutdown", top.id, holder);
    }
    List<Node> nodes = node == null ? request.cluster().nodes : List.of(node);
    String strategy = request.cluster().options().healthStrategy;
    if (!strategy.equals("none")
        && !nodes.isEmpty()
        && nodes.stream().allMatch(this::isUnhealthy)
        && !Booleans.isTrue(resource.config.meta("allow-unhealthy-nodes"))) {
      report(
          xml,
          "unhealthy",
          true,
          "'%s' cannot run on unhealthy nodes due to node-health-strategy='%s'",
          top.id,
          strategy);
    }
  }

  private boolean isUnhealthy(Node node) {
    return node.attributes.entrySet().stream()
        .filter(attribute -> attribute.getKey().startsWith("#health"))
        .map(attribute -> request.cluster().options().score(attribute.getValue()))
        .anyMatch(score -> score.orElse(0) <= -Score.INFINITY);
  }

  private void report(
      XmlNode xml, String attribute, Object value, String text, Object... arguments) {
    xml.set(attribute, value);
    request.output.line(text, arguments);
  }
}
