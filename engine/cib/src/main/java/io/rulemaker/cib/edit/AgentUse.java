package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The agent that a primitive or template uses, and the names of the parameters that it sets.
 *
 * @param resource the ID of the primitive or template
 * @param template whether the resource is a template, which may omit required parameters
 * @param own the names of the parameters that the resource sets itself, regardless of rules
 * @param given the names in {@code own}, plus those inherited from its template and enclosing
 *     collective resources
 */
public record AgentUse(
    String resource, AgentId agent, boolean template, Set<String> own, Set<String> given) {

  public AgentUse {
    own = Set.copyOf(own);
    given = Set.copyOf(given);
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
    Set<String> own = parameters(resource, tree);
    Set<String> given = new HashSet<>(own);
    for (Element e = resource.parent(); e != null && ConfigurationTree.isResource(e); ) {
      given.addAll(parameters(e, tree));
      e = e.parent();
    }
    if (template != null) {
      given.addAll(parameters(template, tree));
    }
    AgentId agent = new AgentId(standard, definition.get("provider"), type);
    uses.add(new AgentUse(resource.id(), agent, resource.is("template"), own, given));
  }

  private static Set<String> parameters(Element resource, ConfigurationTree tree) {
    Set<String> names = new HashSet<>();
    for (Element set : resource.children("instance_attributes")) {
      for (Element pair : resolveReference(set, tree).children("nvpair")) {
        String name = pair.get("name", resolveReference(pair, tree).get("name"));
        if (name != null) {
          names.add(name);
        }
      }
    }
    return names;
  }

  /**
   * Returns the target of an element's {@code id-ref}, or the element itself if there is no target.
   */
  private static Element resolveReference(Element element, ConfigurationTree tree) {
    Element found = element.has("id-ref") ? tree.find(element.get("id-ref")) : null;
    return found == null ? element : found;
  }
}
