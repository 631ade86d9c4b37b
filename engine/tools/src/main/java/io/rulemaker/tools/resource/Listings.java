package io.rulemaker.tools.resource;

import com.google.common.collect.Lists;
import io.rulemaker.admin.common.PacemakerRelease;
import io.rulemaker.analysis.report.OutlineWriter;
import io.rulemaker.analysis.report.ResourceText;
import io.rulemaker.analysis.report.ResourceXml;
import io.rulemaker.analysis.report.Show;
import io.rulemaker.analysis.report.Uncertainty;
import io.rulemaker.analysis.report.View;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.tools.common.CibXml;
import io.rulemaker.tools.common.ExitStatus;
import java.util.List;

/** Prints the resource list, or the definition or location of one resource. */
record Listings(Request request) {

  static String displayId(Resource resource) {
    return resource.isUnique() ? resource.id : Request.configuredId(resource);
  }

  void tree() {
    View view =
        PacemakerRelease.EMULATED.view(
            request.cluster(), Show.INACTIVE, Show.PENDING, Show.WITHOUT_NODE);
    XmlNode xml = request.output.xml().add(new ResourceXml(view).all());
    OutlineWriter out = new OutlineWriter(request.output::line);
    out.begin("Full List of Resources");
    if (!new ResourceText(view).writeAll(out)) {
      out.item("No resources");
      xml.add("item").text("No resources");
      throw Request.failure(ExitStatus.NOSUCH);
    }
  }

  /** Returns the state of a resource in one line, without its node. */
  String summary(Resource resource) {
    View view = PacemakerRelease.EMULATED.view(request.cluster(), Show.PENDING, Show.WITHOUT_NODE);
    return resource instanceof Primitive primitive
        ? new ResourceText(view).line(primitive)
        : resource.id;
  }

  void ids() {
    List<Primitive> primitives = request.cluster().primitives();
    if (primitives.isEmpty()) {
      request.output.error("NO resources configured\n");
      throw Request.failure(ExitStatus.NOSUCH);
    }
    XmlNode list =
        request
            .output
            .xml()
            .add("list")
            .set("name", "resource names")
            .set("count", primitives.size());
    OutlineWriter out = request.list("Resource Names");
    for (Primitive primitive : primitives) {
      out.item("resource", primitive.id);
      list.add("item").set("name", "resource").text(primitive.id);
    }
  }

  void definition(boolean expanded) {
    Resource resource = request.resource();
    Element definition = resource.config.definition();
    if (!expanded && resource.enclosingClone() == null) {
      definition =
          Request.definition(request.cib().child("configuration"), resource.id).orElse(definition);
    }
    definition = definition.copy();
    if (resource.parent != null && resource.enclosingClone() != null) {
      String number = resource.id.substring(resource.id.lastIndexOf(':') + 1);
      definition.findAll(ConfigurationTree::isResource).forEach(part -> part.set("clone", number));
    }
    XmlNode xml = request.output.xml().add("resource_config");
    String text = CibXml.text(definition);
    View view = PacemakerRelease.EMULATED.view(request.cluster(), Show.PENDING);
    OutlineWriter out = request.list("Resource Config");
    if (!resource.config.internal()) {
      new ResourceText(view).write(resource, out);
    }
    new ResourceXml(view).add(resource, xml);
    out.note("Resource XML:");
    out.item(text.stripTrailing());
    xml.add("xml").cdata(text);
  }

  void locate() {
    Resource named = request.resource();
    String id = request.options.resource;
    Clone clone = named.enclosingClone();
    boolean allInstances =
        clone != null && id.equals(named.seen.historyName()) && !id.equals(named.id);
    Resource resource = allInstances ? clone : named;
    List<Node> nodes = Request.activeNodes(resource);
    XmlNode xml = request.output.xml().add("nodes").set("resource", id);
    if (nodes.isEmpty() && !request.options.quiet && !request.output.isXml()) {
      Uncertainty unknown = Uncertainty.recordedIn(request.cluster().cib);
      String state =
          resource.primitives().stream().anyMatch(unknown::covers)
              ? "is in an unknown state; see 'rulemaker status'"
              : "is NOT running";
      request.output.error("resource %s %s".formatted(id, state));
    }
    OutlineWriter out = nodes.isEmpty() ? null : request.list("Nodes");
    for (Node node : Lists.reverse(nodes)) {
      boolean promoted =
          resource.primitives().stream()
              .anyMatch(part -> part.role() == Role.PROMOTED && part.seen.activeOn.contains(node));
      xml.add("node").set("state", promoted ? "promoted" : null).text(node.name);
      out.item(
          "node",
          request.options.quiet
              ? node.name
              : "resource %s is running on: %s%s"
                  .formatted(id, node.name, promoted ? " Promoted" : ""));
    }
  }
}
