package io.rulemaker.simulator;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.NameValueBlocks;
import io.rulemaker.cib.edit.OptionAliases;
import io.rulemaker.cib.value.AgentId;
import java.util.List;
import java.util.stream.Stream;

/** Reads options, nodes and resources from the CIB of a simulated cluster. */
public final class CibQueries {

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

  /** Returns whether a primitive is the connection to a remote node rather than a service. */
  public static boolean isConnection(Element primitive) {
    return new AgentId(primitive.get("class"), primitive.get("provider"), primitive.get("type"))
        .isRemoteConnection();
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

  public static boolean isFenceDevice(Element resource) {
    return "stonith".equals(resource.get("class"));
  }

  /** Returns the names of the configured nodes, except for remote nodes. */
  public static List<String> members(Element cib) {
    return section(cib, "nodes").children("node").stream()
        .filter(node -> !"remote".equals(node.get("type")))
        .map(node -> node.get("uname"))
        .toList();
  }
}
