package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Finds elements of a configuration by ID and name. Lookups always reflect its current state. */
public final class ConfigurationTree {
  private static final Set<String> RESOURCES =
      Set.of("primitive", "group", "clone", "master", "bundle");

  private static final Set<String> REFERENCE_TAGS =
      Set.of("node", "resource_ref", "obj_ref", "role");

  private final Element configuration;
  private final Set<String> named = new LinkedHashSet<>();

  /** Creates a view of a {@code <configuration>} element. */
  public ConfigurationTree(Element configuration) {
    this.configuration = configuration;
  }

  /** Returns whether an element is a resource. */
  public static boolean isResource(Element element) {
    return RESOURCES.contains(element.name());
  }

  /** Returns all resources in document order, with collective resources before their children. */
  public List<Element> resources() {
    List<Element> found = new ArrayList<>();
    Element section = configuration.child("resources");
    if (section != null) {
      collect(section, found);
    }
    return found;
  }

  private static void collect(Element parent, List<Element> found) {
    for (Element child : parent.children()) {
      if (isResource(child)) {
        found.add(child);
        collect(child, found);
      }
    }
  }

  /** Returns the resource with the given ID, or null if there is none. */
  public Element findResource(String id) {
    return resources().stream().filter(r -> id.equals(r.id())).findFirst().orElse(null);
  }

  /**
   * Returns the IDs of the resources looked up with {@link #resource}, which are those that a
   * change affects.
   */
  public Set<String> named() {
    return named;
  }

  /** Returns the resource with the given ID, or throws if there is none. */
  public Element resource(String id) throws EditException {
    Element found = findResource(id);
    if (found != null) {
      named.add(id);
      return found;
    }
    throw new EditException(
        EditException.Kind.NO_SUCH_THING,
        "resource ["
            + id
            + "] is not configured; configured resources: "
            + listed(ids(resources())));
  }

  /**
   * Returns the clone that directly or indirectly contains a resource, or null if there is none.
   */
  public static Element enclosingClone(Element resource) {
    for (Element e = resource.parent(); e != null; e = e.parent()) {
      if (e.is("clone") || e.is("master")) {
        return e;
      }
    }
    return null;
  }

  /** Returns the node with the given name, or throws if there is none. */
  public Element node(String name) throws EditException {
    List<String> known = new ArrayList<>();
    Element nodes = configuration.child("nodes");
    for (Element node : nodes == null ? List.<Element>of() : nodes.children("node")) {
      if (name.equals(node.get("uname"))) {
        return node;
      }
      known.add(node.get("uname"));
    }
    throw new EditException(
        EditException.Kind.NO_SUCH_THING,
        "node [" + name + "] is not configured; configured nodes: " + listed(known));
  }

  /**
   * Checks that a name denotes a node that can run resources: a configured node, a remote node or a
   * guest node.
   */
  public void requireRunnableNode(String name) throws EditException {
    boolean remote =
        resources().stream()
            .anyMatch(
                r ->
                    name.equals(NameValueBlocks.get(r, "meta_attributes", "remote-node"))
                        || name.equals(r.id()) && "remote".equals(r.get("type")));
    if (!remote) {
      node(name);
    }
  }

  /**
   * Returns whether an element's ID identifies the element itself. A reference has the ID of its
   * target, and a remote node has that of its connection resource.
   */
  public static boolean hasOwnId(Element element) {
    return !REFERENCE_TAGS.contains(element.name());
  }

  /**
   * Returns the element that owns the given ID, anywhere in the configuration, or null if there is
   * none.
   */
  public Element find(String id) {
    return find(configuration, id);
  }

  private static Element find(Element element, String id) {
    if (id.equals(element.id()) && hasOwnId(element)) {
      return element;
    }
    for (Element child : element.children()) {
      Element found = find(child, id);
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Returns an unused ID: the requested one, with a numeric suffix if it is taken. */
  public String unusedId(String wanted) {
    Set<String> taken = new HashSet<>();
    configuration.walk(element -> taken.add(hasOwnId(element) ? element.id() : null));
    String id = wanted;
    for (int n = 0; taken.contains(id); n++) {
      id = wanted + "-" + n;
    }
    return id;
  }

  private static List<String> ids(List<Element> elements) {
    return elements.stream().map(Element::id).toList();
  }

  private static String listed(List<String> names) {
    int shown = Math.min(10, names.size());
    return names.subList(0, shown) + (shown < names.size() ? " and more" : "");
  }
}
