package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Formats a configuration in crmsh syntax. Elements that the syntax cannot express exactly are
 * written as {@code xml <…>}, so parsing the output yields the same configuration, except for ids
 * that are not visible to operators.
 */
public final class CrmshPrinter {
  private static final List<String> OPTION_SECTIONS =
      List.of("crm_config", "rsc_defaults", "op_defaults");

  private final Element configuration;
  private final StatementText text;

  /** Creates a printer for a {@code <configuration>} element. */
  public CrmshPrinter(Element configuration) {
    this.configuration = configuration;
    this.text = new StatementText(referenced(configuration));
  }

  private static Set<String> referenced(Element configuration) {
    Set<String> ids = new HashSet<>();
    configuration.walk(
        element -> {
          if (element.has("id-ref")) {
            ids.add(element.get("id-ref"));
          }
        });
    return ids;
  }

  /** Returns the whole configuration as a sequence of newline-terminated statements. */
  public String all() {
    StringBuilder out = new StringBuilder();
    elements("nodes").forEach(node -> out.append(statement(node)));
    elements("resources").stream()
        .filter(element -> element.is("template"))
        .forEach(template -> out.append(statement(template)));
    elements("resources").stream()
        .filter(ConfigurationTree::isResource)
        .forEach(resource -> out.append(withMembers(resource)));
    elements("constraints").forEach(constraint -> out.append(statement(constraint)));
    elements("tags").forEach(tag -> out.append(statement(tag)));
    Element topology = configuration.child("fencing-topology");
    if (topology != null && !topology.children().isEmpty()) {
      out.append(statement(topology));
    }
    elements("alerts").forEach(alert -> out.append(statement(alert)));
    elements("acls").forEach(acl -> out.append(statement(acl)));
    OPTION_SECTIONS.forEach(section -> out.append(options(section)));
    return out.toString();
  }

  /**
   * Formats the element with this id, or the node with this name, including its children. Returns
   * null if there is no match.
   */
  public String one(String id) {
    Element element = new ConfigurationTree(configuration).find(id);
    if (element == null) {
      return elements("nodes").stream()
          .filter(node -> id.equals(node.get("uname")))
          .findFirst()
          .map(this::statement)
          .orElse(null);
    }
    if (ConfigurationTree.isResource(element)) {
      return withMembers(element);
    }
    String section = element.parent() == null ? "" : element.parent().name();
    if (OPTION_SECTIONS.contains(section)) {
      String options = options(section, element);
      return options == null ? xml(element) : options;
    }
    boolean statement = Sections.of(element.name()) != null;
    return statement ? statement(element) : xml(element);
  }

  private List<Element> elements(String section) {
    Element found = configuration.child(section);
    return found == null ? List.of() : found.children();
  }

  /**
   * Formats an options section with one statement per set, which works because options are merged
   * on load. Falls back to XML if a set cannot be expressed exactly.
   */
  private String options(String section) {
    StringBuilder out = new StringBuilder();
    for (Element block : elements(section)) {
      String statement = options(section, block);
      if (statement == null) {
        return xml(configuration.child(section));
      }
      out.append(statement);
    }
    return out.toString();
  }

  /** Returns the statement for an option set, or null if crmsh syntax cannot express it exactly. */
  private String options(String section, Element block) {
    String statement = text.of(section, block);
    Element scratch = new Element("configuration");
    boolean exact =
        canParseBack(statement, scratch)
            && scratch.child(section) != null
            && scratch.child(section).children().size() == 1
            && sameOptions(scratch.child(section).children().get(0), block);
    return exact ? statement + "\n" : null;
  }

  private static boolean sameOptions(Element read, Element block) {
    return SemanticComparison.same(read, block) && read.id().equals(block.id());
  }

  private String withMembers(Element resource) {
    StringBuilder out = new StringBuilder();
    String own = text.of(resource);
    List<Element> members =
        resource.children().stream().filter(ConfigurationTree::isResource).toList();
    Element scratch = new Element("configuration");
    members.forEach(member -> scratch.getOrCreateChild("resources").add(member.copy()));
    if (own == null || !isUnchangedByRoundTrip(own, scratch, resource)) {
      return xml(resource);
    }
    members.forEach(member -> out.append(withMembers(member)));
    return out.append(own).append('\n').toString();
  }

  private String statement(Element element) {
    String statement = text.of(element);
    return statement != null
            && isUnchangedByRoundTrip(statement, new Element("configuration"), element)
        ? statement + "\n"
        : xml(element);
  }

  private static boolean isUnchangedByRoundTrip(
      String statement, Element scratch, Element element) {
    if (!canParseBack(statement, scratch)) {
      return false;
    }
    if (element.is("fencing-topology")) {
      return SemanticComparison.same(scratch.child(element.name()), element);
    }
    if (element.is("node")) {
      return SemanticComparison.same(scratch.child("nodes").child("node"), element);
    }
    Element read = new ConfigurationTree(scratch).find(element.id());
    return read != null && SemanticComparison.same(read, element);
  }

  private static boolean canParseBack(String statement, Element scratch) {
    try {
      new CrmshLoader(scratch, false).load(statement);
      return true;
    } catch (EditException e) {
      return false; // not expressible in crmsh syntax
    }
  }

  private static String xml(Element element) {
    List<String> lines = new ArrayList<>(CibWriter.write(element).lines().toList());
    return "xml " + String.join(" \\\n", lines) + "\n";
  }
}
