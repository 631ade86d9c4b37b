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

  /** The attributes with which a constraint refers to a resource. */
  public static final List<String> RESOURCE_ATTRIBUTES =
      List.of("rsc", "with-rsc", "first", "then");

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

  /** Returns the resources that are direct children of an element. */
  public static List<Element> members(Element collective) {
    return collective.children().stream().filter(ConfigurationTree::isResource).toList();
  }

  /**
   * Returns the names of an element's attributes that refer to the given resource. The element is a
   * constraint or a part of one.
   */
  public static List<String> referencesTo(String resource, Element element) {
    List<String> candidates = element.is("resource_ref") ? List.of("id") : RESOURCE_ATTRIBUTES;
    return candidates.stream().filter(name -> resource.equals(element.get(name))).toList();
  }

  /** Returns all resources in document order, with collective resources before their children. */
  public List<Element> resources() {
    List<Element> found = new ArrayList<>();
    collect(configuration.childrenOf("resources"), found);
    return found;
  }

  private static void collect(List<Element> elements, List<Element> found) {
    for (Element child : elements) {
      if (isResource(child)) {
        found.add(child);
        collect(child.children(), found);
      }
    }
  }

  /** Returns the resource with the given ID, or null if there is none. */
  public Element findResource(String id) {
    return resources().stream().filter(r -> id.equals(r.id())).findFirst().orElse(null);
  }

  /** Returns the IDs of the resources that the edit has looked up with {@link #resource}. */
  public Set<String> named() {
    return named;
  }

  /** Returns the resource with the given ID, or throws if there is none. */
  public Element resource(String id) throws EditException {
    Element found = findResource(id);
    if (found == null) {
      throw notConfigured("resource", id, resources().stream().map(Element::id).toList());
    }
    named.add(id);
    return found;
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

  /**
   * Makes a member a standalone resource, placed after the outermost resource that contained it. A
   * member of a cloned group also leaves the clone, which can have only one child.
   */
  public static void makeStandalone(Element member) {
    Element top = member.parent();
    while (isResource(top.parent())) {
      top = top.parent();
    }
    member.detach();
    top.parent().insert(top.parent().children().indexOf(top) + 1, member);
  }

  /** Returns the node with the given name, or null if there is none. */
  public Element findNode(String name) {
    Element nodes = configuration.child("nodes");
    return nodes == null ? null : nodes.child("node", "uname", name);
  }

  /** Returns the node with the given name, or throws if there is none. */
  public Element node(String name) throws EditException {
    Element found = findNode(name);
    if (found == null) {
      List<Element> nodes = configuration.childrenOf("nodes", "node");
      throw notConfigured("node", name, nodes.stream().map(node -> node.get("uname")).toList());
    }
    return found;
  }

  /** Throws unless the name is that of a configured node, a remote node or a guest node. */
  public void requireRunnableNode(String name) throws EditException {
    for (Element resource : resources()) {
      boolean guest = name.equals(NameValueBlocks.get(resource, "meta_attributes", "remote-node"));
      if (guest || name.equals(resource.id()) && "remote".equals(resource.get("type"))) {
        return;
      }
    }
    node(name);
  }

  /**
   * Returns whether an element's {@code id} attribute identifies the element itself. This is false
   * for references, which carry the ID of their target, and for nodes, which may share the ID of a
   * remote connection resource.
   */
  public static boolean hasOwnId(Element element) {
    return !REFERENCE_TAGS.contains(element.name());
  }

  /** Returns the element that owns the given ID, or null if there is none. */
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

  /** Throws if an element already has the given ID. */
  public void requireUnusedId(String id) throws EditException {
    if (find(id) != null) {
      throw EditException.exists("id '" + id + "' already exists; choose another id");
    }
  }

  /** Returns the requested ID, with a numeric suffix if it is already taken. */
  public String unusedId(String wanted) {
    Set<String> taken = new HashSet<>();
    configuration.walk(element -> taken.add(hasOwnId(element) ? element.id() : null));
    String valid = asId(wanted);
    String id = valid;
    for (int n = 0; taken.contains(id); n++) {
      id = valid + "-" + n;
    }
    return id;
  }

  /** Replaces the characters that an ID must not contain, as {@code crm_attribute} does. */
  public static String asId(String derived) {
    return derived.replaceAll("[^\\p{L}\\p{N}._-]", ".");
  }

  static EditException unknownId(String id) {
    return EditException.notFound(
        "id '" + id + "' not found in the configuration; run 'configure show' to list the ids");
  }

  private static EditException notConfigured(String kind, String name, List<String> known) {
    int shown = Math.min(10, known.size());
    String names = known.subList(0, shown) + (shown < known.size() ? " and more" : "");
    return EditException.notFound(
        "%s '%s' is not configured; configured %ss: %s".formatted(kind, name, kind, names));
  }
}
