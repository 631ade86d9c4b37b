package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Formats a configuration in crmsh syntax. Elements that the syntax cannot express exactly are
 * written as {@code xml <…>}, so parsing the output yields the same configuration, except for the
 * generated IDs of nested elements.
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
    return configuration.findAll(element -> element.has("id-ref")).stream()
        .map(element -> element.get("id-ref"))
        .collect(Collectors.toSet());
  }

  /** Returns the whole configuration as a sequence of newline-terminated statements. */
  public String all() {
    StringBuilder out = new StringBuilder();
    configuration.childrenOf("nodes").forEach(node -> out.append(statement(node)));
    configuration.childrenOf("resources", "template").forEach(each -> out.append(statement(each)));
    configuration.childrenOf("resources").stream()
        .filter(ConfigurationTree::isResource)
        .forEach(resource -> out.append(withMembers(resource)));
    configuration
        .childrenOf("constraints")
        .forEach(constraint -> out.append(statement(constraint)));
    configuration.childrenOf("tags").forEach(tag -> out.append(statement(tag)));
    Element topology = configuration.child("fencing-topology");
    if (topology != null && !topology.children().isEmpty()) {
      out.append(statement(topology));
    }
    configuration.childrenOf("alerts").forEach(alert -> out.append(statement(alert)));
    configuration.childrenOf("acls").forEach(acl -> out.append(statement(acl)));
    OPTION_SECTIONS.forEach(section -> out.append(options(section)));
    return out.toString();
  }

  /**
   * Formats the element with this ID, or the node with this name, including its children. Returns
   * null if there is no match.
   */
  public String one(String id) {
    ConfigurationTree tree = new ConfigurationTree(configuration);
    Element element = tree.find(id);
    if (element == null) {
      Element node = tree.findNode(id);
      return node == null ? null : statement(node);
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

  /**
   * Formats an options section as one statement per option set. Falls back to XML for the whole
   * section if crmsh syntax cannot express a set exactly.
   */
  private String options(String section) {
    StringBuilder out = new StringBuilder();
    for (Element block : configuration.childrenOf(section)) {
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
            && scratch.childrenOf(section).size() == 1
            && sameOptions(scratch.childrenOf(section).get(0), block);
    return exact ? statement + "\n" : null;
  }

  private static boolean sameOptions(Element read, Element block) {
    return SemanticComparison.same(read, block) && read.id().equals(block.id());
  }

  private String withMembers(Element resource) {
    StringBuilder out = new StringBuilder();
    String own = text.of(resource);
    List<Element> members = ConfigurationTree.members(resource);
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
      return false; // The element cannot be expressed in crmsh syntax.
    }
  }

  private static String xml(Element element) {
    return "xml " + String.join(" \\\n", CibWriter.write(element).lines().toList()) + "\n";
  }
}
