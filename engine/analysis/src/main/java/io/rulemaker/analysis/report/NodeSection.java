package io.rulemaker.analysis.report;

import io.rulemaker.analysis.report.HtmlOutline.Span;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes the node list. Nodes in a special state get their own line (SO-6 to SO-8). */
public record NodeSection(View view, Page page) {

  public void write() {
    page.xml.add(xml(view));
    if (view.nodes().isEmpty()) {
      return;
    }
    page.begin("Node List");
    ResourceText resources = new ResourceText(view.with(Show.WITHOUT_NODE));
    Map<NodeListFormatter.Label, List<String>> lists = new EnumMap<>(NodeListFormatter.Label.class);
    for (Node node : view.nodes()) {
      NodeListFormatter.Label label = NodeListFormatter.label(node);
      if (page.text instanceof HtmlOutline html) {
        writeHtml(node, resources, html);
      } else if (view.shows(Show.BY_NODE)) {
        writeWithResources(node, resources);
      } else if (view.shows(Show.DETAIL)
          || NodeListFormatter.hasOwnLine(node)
          || view.unknown().contradicts(node)
          || health(node) != HealthStatus.GREEN) {
        page.text.item(line(node));
      } else if (label != null) {
        lists.computeIfAbsent(label, key -> new ArrayList<>()).add(name(view, node));
      }
    }
    lists.forEach(
        (label, names) -> page.text.item(label.text(), NodeListFormatter.bracketed(names)));
    page.text.end();
  }

  private void writeWithResources(Node node, ResourceText resources) {
    List<Primitive> active = view.resourcesOn(node);
    if (view.shows(Show.BRIEF) && active.isEmpty()) {
      return;
    }
    page.text.begin(line(node));
    writeResources(active, resources);
    page.text.end();
  }

  private void writeHtml(Node node, ResourceText resources, HtmlOutline html) {
    String title = name(view, node) + ":";
    if (!view.shows(Show.BY_NODE)) {
      html.item(state(Span.bold(title), node));
      return;
    }
    html.begin(title);
    html.beginItem(state(Span.plain("Status:"), node));
    if (!view.resourcesOn(node).isEmpty()) {
      writeResources(view.resourcesOn(node), resources);
    }
    html.end();
    html.end();
  }

  private List<Span> state(Span label, Node node) {
    List<Span> spans = new ArrayList<>(List.of(label));
    spans.add(node.online() ? new Span("online", " online") : new Span("offline", " OFFLINE"));
    if (node.standby() || node.standbyOnFail()) {
      String cause = node.standbyOnFail() ? " due to on-fail" : "";
      String active = node.active.isEmpty() ? "" : ", with active resources";
      spans.add(new Span("standby", " (in standby" + cause + active + ")"));
    }
    if (node.maintenance()) {
      spans.add(new Span("maint", " (in maintenance mode)"));
    }
    if (health(node) != HealthStatus.GREEN) {
      spans.add(
          new Span(
              "health_" + health(node).name().toLowerCase(Locale.ROOT), health(node).suffix()));
    }
    if (view.shows(Show.DETAIL) && featureSet(node) != null) {
      spans.add(Span.plain(", feature set " + featureSet(node)));
    }
    return spans;
  }

  private void writeResources(List<Primitive> active, ResourceText resources) {
    page.text.begin("Resources");
    if (view.shows(Show.BRIEF)) {
      new AgentCounts(View.of(view.cluster(), Show.WITHOUT_NODE)).write(active, page.text);
    } else {
      active.stream()
          .filter(resource -> view.shows(Show.IMPLICIT) || !resource.config.internal())
          .forEach(resource -> resources.write(resource, page.text));
    }
    page.text.end();
  }

  private HealthStatus health(Node node) {
    return HealthStatus.of(view.cluster(), node);
  }

  private String line(Node node) {
    String featureSet = view.shows(Show.DETAIL) ? featureSet(node) : null;
    return "%s %s: %s%s%s"
        .formatted(
            NodeListFormatter.kind(node),
            name(view, node),
            NodeListFormatter.state(node, view.unknown()),
            health(node).suffix(),
            featureSet == null ? "" : ", feature set " + featureSet);
  }

  /** Returns the name of a node; in a detailed view also its host and id. */
  static String name(View view, Node node) {
    if (!view.shows(Show.DETAIL)) {
      return node.name;
    }
    String name = node.name;
    if (node.isGuest()) {
      Node host = node.connection().launcher().currentNode();
      name += "@" + (host == null ? "" : host.name);
    }
    return node.id.equals(node.name) ? name : name + " (" + node.id + ")";
  }

  /** Returns the feature set of an online member, or null for any other node. */
  static String featureSet(Node node) {
    return node.online() && !node.remote
        ? node.attributes.getOrDefault("#feature-set", "<3.15.1")
        : null;
  }

  /** Returns the {@code nodes} element. */
  public static XmlNode xml(View view) {
    XmlNode list = new XmlNode("nodes");
    view.nodes().forEach(node -> addXml(view, node, list));
    return list;
  }

  private static void addXml(View view, Node node, XmlNode list) {
    XmlNode xml =
        list.add("node")
            .set("name", node.name)
            .set("id", node.id)
            .set("online", node.online())
            .set("standby", node.standby())
            .set("standby_onfail", node.standbyOnFail())
            .set("maintenance", node.maintenance())
            .set("pending", node.pending())
            .set("unclean", node.unclean())
            .set("health", HealthStatus.of(view.cluster(), node).name().toLowerCase(Locale.ROOT))
            .set("feature_set", featureSet(node))
            .set("shutdown", node.shuttingDown())
            .set("expected_up", node.expectedUp())
            .set("is_dc", node == view.cluster().dc())
            .set("resources_running", node.active.size())
            .set("type", node.remote ? "remote" : "member")
            .set("id_as_resource", node.isGuest() ? node.connection().launcher().id : null);
    if (view.shows(Show.BY_NODE)) {
      view.resourcesOn(node).forEach(resource -> new ResourceXml(view).add(resource, xml));
    }
  }
}
