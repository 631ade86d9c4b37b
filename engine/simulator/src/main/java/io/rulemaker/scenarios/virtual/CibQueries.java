package io.rulemaker.scenarios.virtual;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.cib.value.AgentId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads options, nodes and resources from the CIB of a simulated cluster. */
public final class CibQueries {
  /** The prefix of the dummy cluster option that identifies each simulated change. */
  public static final String MARKER_PREFIX = "change-";

  private static final List<String> RESOURCE_TAGS =
      List.of("primitive", "group", "clone", "master", "bundle");

  private CibQueries() {}

  /** Returns a section of the configuration, creating it if necessary. */
  public static Element section(Element cib, String tag) {
    return cib.getOrCreateChild("configuration").getOrCreateChild(tag);
  }

  public static boolean fencingEnabled(Element cib) {
    return !"false".equals(property(cib, "stonith-enabled"));
  }

  /** Returns the value of a cluster option; null if it is not set. */
  public static String property(Element cib, String name) {
    Element options = section(cib, "crm_config");
    return OptionAliases.resolve(NameValueBlocks.all(options, "cluster_property_set")).get(name);
  }

  /** Returns the names of the dummy options that identify the simulated changes in a CIB. */
  public static Set<String> markers(Element cib) {
    Element options = section(cib, "crm_config");
    Set<String> markers =
        new TreeSet<>(NameValueBlocks.all(options, "cluster_property_set").keySet());
    markers.removeIf(name -> !name.startsWith(MARKER_PREFIX));
    return markers;
  }

  /** Returns whether a node is in the configuration. Executors are added when they first join. */
  public static boolean hasNode(Element cib, String name) {
    return section(cib, "nodes").children("node").stream()
        .anyMatch(node -> name.equals(node.get("uname")));
  }

  /** Returns whether a primitive is the connection to a remote node rather than a service. */
  public static boolean isConnection(Element primitive) {
    return new AgentId(primitive.get("class"), primitive.get("provider"), primitive.get("type"))
        .isRemoteConnection();
  }

  /** Returns the top-level primitives and groups, excluding fence devices. */
  public static List<String> movableResources(Element cib) {
    return section(cib, "resources").children().stream()
        .filter(top -> (top.is("primitive") || top.is("group")) && !isFenceDevice(top))
        .map(Element::id)
        .toList();
  }

  /** Returns all primitives that are neither fence devices nor connections. */
  public static List<String> services(Element cib) {
    return section(cib, "resources").descendants("primitive").stream()
        .filter(primitive -> !isFenceDevice(primitive) && !isConnection(primitive))
        .map(Element::id)
        .toList();
  }

  /**
   * Returns the ids of the primitives in a resource, which may be nested. Returns the given id if
   * the resource is unknown.
   */
  public static List<String> primitives(Element cib, String resource) {
    return find(cib, resource)
        .map(found -> found.descendants("primitive").stream().map(Element::id).toList())
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .orElse(List.of(resource));
  }

  /** Returns whether a resource is configured, at the top level or in another resource. */
  public static boolean isConfigured(Element cib, String resource) {
    return find(cib, resource).findAny().isPresent();
  }

  private static Stream<Element> find(Element cib, String id) {
    return section(cib, "resources").findAll(element -> id.equals(element.id())).stream()
        .filter(element -> RESOURCE_TAGS.stream().anyMatch(element::is));
  }

  private static boolean isFenceDevice(Element resource) {
    return "stonith".equals(resource.get("class"));
  }

  /** Returns the node states in a canonical text form. */
  public static String status(Element cib) {
    Element status = cib.child("status");
    List<String> lines = new ArrayList<>();
    if (status != null) {
      for (Element state : status.children("node_state")) {
        state.walk(
            element -> {
              if (!element.is("lrm") && !element.is("lrm_resources")) {
                lines.add(path(element) + CibWriter.write(element.copyWithoutChildren()));
              }
            });
      }
    }
    lines.sort(null);
    return String.join("", lines);
  }

  private static String path(Element element) {
    StringBuilder path = new StringBuilder();
    for (Element e = element.parent(); e != null && !e.is("status"); e = e.parent()) {
      path.insert(0, e.id() + "/");
    }
    return path.toString();
  }

  public static String text(Element cib) {
    Element configuration = cib.child("configuration");
    return configuration == null ? "" : CibWriter.write(configuration);
  }
}
