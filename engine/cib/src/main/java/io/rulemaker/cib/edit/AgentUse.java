package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.Booleans;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The agent that a primitive or template uses, and the options that concern the agent. Rules are
 * ignored.
 *
 * @param resource the ID of the primitive or template
 * @param template whether the resource is a template, which may omit required parameters
 * @param own the names of the parameters that the resource sets itself
 * @param given its parameters, including those inherited from its template and enclosing collective
 *     resources
 * @param meta the names of the meta attributes that the resource sets itself
 * @param parent what directly or indirectly contains the resource
 */
public record AgentUse(
    String resource,
    AgentId agent,
    boolean template,
    Set<String> own,
    Map<String, String> given,
    Set<String> meta,
    Parent parent) {
  private static final String PARAMETERS = "instance_attributes";
  private static final String META = "meta_attributes";

  /** The settings of the clone that contains a resource. */
  public enum Parent {
    /** The resource is never promoted. */
    NOT_PROMOTABLE,
    /** The resource is the child of a promotable clone without notifications. */
    PROMOTABLE,
    /** The resource is the child of a promotable clone with notifications. */
    NOTIFYING,
    /** The resource is in a bundle, or in a group within a promotable clone. */
    OTHER
  }

  public AgentUse {
    own = Set.copyOf(own);
    given = Map.copyOf(given);
    meta = Set.copyOf(meta);
  }

  /** Returns all uses of agents in a {@code <configuration>} element, in document order. */
  public static List<AgentUse> of(Element configuration) {
    ConfigurationTree tree = new ConfigurationTree(configuration);
    List<AgentUse> uses = new ArrayList<>();
    for (Element template : configuration.childrenOf("resources", "template")) {
      add(uses, template, null, tree);
    }
    for (Element resource : tree.resources()) {
      if (resource.is("primitive")) {
        String template = resource.get("template");
        add(uses, resource, template == null ? null : tree.find(template), tree);
      }
    }
    return uses;
  }

  private static void add(
      List<AgentUse> uses, Element resource, Element template, ConfigurationTree tree) {
    Element definition = template == null ? resource : template;
    String standard = definition.get("class");
    String type = definition.get("type");
    if (standard == null || type == null || resource.id() == null) {
      return;
    }
    Map<String, String> own = pairs(resource, PARAMETERS, tree);
    Map<String, String> given = new HashMap<>(own);
    if (template != null) {
      pairs(template, PARAMETERS, tree).forEach(given::putIfAbsent);
    }
    for (Element e = resource.parent(); e != null && ConfigurationTree.isResource(e); ) {
      pairs(e, PARAMETERS, tree).forEach(given::putIfAbsent);
      e = e.parent();
    }
    uses.add(
        new AgentUse(
            resource.id(),
            new AgentId(standard, definition.get("provider"), type),
            resource.is("template"),
            own.keySet(),
            given,
            pairs(resource, META, tree).keySet(),
            parentOf(resource, tree)));
  }

  private static Parent parentOf(Element resource, ConfigurationTree tree) {
    if (resource.parent().is("bundle")) {
      return Parent.OTHER;
    }
    Element clone = ConfigurationTree.enclosingClone(resource);
    Map<String, String> meta = clone == null ? Map.of() : pairs(clone, META, tree);
    if (clone == null || !(clone.is("master") || Booleans.isTrue(meta.get("promotable")))) {
      return Parent.NOT_PROMOTABLE;
    }
    if (resource.parent() != clone) {
      return Parent.OTHER;
    }
    return Booleans.isTrue(meta.get("notify")) ? Parent.NOTIFYING : Parent.PROMOTABLE;
  }

  private static Map<String, String> pairs(Element resource, String block, ConfigurationTree tree) {
    Map<String, String> values = new HashMap<>();
    for (Element set : resource.children(block)) {
      for (Element pair : resolveReference(set, tree).children("nvpair")) {
        Element target = resolveReference(pair, tree);
        String name = pair.get("name", target.get("name"));
        if (name != null) {
          values.putIfAbsent(name, target.get("value", ""));
        }
      }
    }
    return values;
  }

  /**
   * Returns the target of an element's {@code id-ref}, or the element itself if there is no target.
   */
  private static Element resolveReference(Element element, ConfigurationTree tree) {
    Element found = element.has("id-ref") ? tree.find(element.get("id-ref")) : null;
    return found == null ? element : found;
  }
}
