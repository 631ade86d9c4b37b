package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.List;
import java.util.Set;

/**
 * Maps elements to their configuration sections and inserts them there.
 *
 * @param writtenProperties the names of the cluster properties that the statements have set
 */
record Sections(
    Element configuration,
    boolean mayReplace,
    AgentProviders providers,
    Set<String> writtenProperties) {

  ConfigurationTree tree() {
    return new ConfigurationTree(configuration);
  }

  /** Returns the section that holds elements with this XML tag, or null if none does. */
  static String of(String tag) {
    return switch (tag) {
      case "node" -> "nodes";
      case "template", "primitive", "group", "clone", "master", "bundle" -> "resources";
      case "rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket" -> "constraints";
      case "tag" -> "tags";
      case "alert" -> "alerts";
      case "acl_role", "acl_target", "acl_group" -> "acls";
      default -> null;
    };
  }

  /**
   * Returns the existing element with this ID, which will be replaced, or null if there is none.
   *
   * @param tags the XML tags that the existing element is allowed to have
   */
  Element replaced(StatementCursor words, String id, String... tags) throws EditException {
    Element existing = tree().find(id);
    if (existing == null) {
      return null;
    }
    if (!List.of(tags).contains(existing.name())) {
      throw words.error(
          EditException.Kind.EXISTS,
          "id '" + id + "' is already used by " + existing + "; choose another id");
    }
    if (!mayReplace) {
      throw words.error(
          EditException.Kind.EXISTS,
          "'"
              + id
              + "' already exists; choose another id, or change it with 'configure edit' or"
              + " 'configure load'");
    }
    return existing;
  }

  /**
   * Appends a new element to its section or, if {@code replaced} is not null, replaces that
   * element. An equivalent existing element is left unchanged.
   */
  void put(Element fresh, Element replaced) {
    if (replaced == null) {
      configuration.getOrCreateChild(of(fresh.name())).add(fresh);
    } else if (!SemanticComparison.same(fresh, replaced)) {
      replaced.replaceWith(fresh);
    }
  }

  /** Appends a section, and removes the existing section with the same tag. */
  void replaceSection(Element section) {
    Element old = configuration.child(section.name());
    if (old != null) {
      old.detach();
    }
    configuration.add(section);
  }
}
