package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Prints alerts, permissions, tags, and node and resource attributes in the format of pcs. */
record PcsListings(Element configuration, PcsOutputBuilder out) {

  void alerts() {
    out.add(0, "Alerts:");
    if (configuration.childrenOf("alerts").isEmpty()) {
      out.add(0, " No alerts defined");
    }
    for (Element alert : out.select(configuration.childrenOf("alerts"))) {
      out.add(0, " Alert: " + alert.id() + " (path=" + alert.get("path") + ")");
      options(alert, "  ");
      List<Element> recipients = alert.children("recipient");
      if (!recipients.isEmpty()) {
        out.add(0, "  Recipients:");
      }
      for (Element recipient : recipients) {
        String value = " (value=" + recipient.get("value") + ")";
        out.add(0, "   Recipient: " + recipient.id() + value);
        options(recipient, "    ");
      }
    }
  }

  private void options(Element owner, String indent) {
    blocks(owner, "instance_attributes", indent + "Options: ");
    blocks(owner, "meta_attributes", indent + "Meta options: ");
  }

  private void blocks(Element owner, String tag, String heading) {
    for (Element block : owner.children(tag)) {
      out.add(0, heading + PcsOutputBuilder.formatInline(PcsOutputBuilder.pairs(block)));
    }
  }

  /** Prints ACL users, groups and roles. */
  void permissions(boolean enabled) {
    out.add(0, enabled ? "ACLs are enabled" : "ACLs are disabled, run 'pcs acl enable' to enable");
    out.space();
    assignees("User: ", "acl_target");
    assignees("Group: ", "acl_group");
    for (Element role : out.select(configuration.childrenOf("acls", "acl_role"))) {
      out.add(0, "Role: " + role.id());
      if (role.has("description")) {
        out.add(1, "Description: " + role.get("description"));
      }
      for (Element permission : role.children("acl_permission")) {
        out.add(
            1,
            "Permission: %s %s (%s)"
                .formatted(permission.get("kind"), target(permission), permission.id()));
      }
    }
  }

  private static String target(Element permission) {
    if (permission.has("xpath")) {
      return "xpath " + permission.get("xpath");
    }
    return permission.has("reference")
        ? "id " + permission.get("reference")
        : PcsOutputBuilder.sortedAttributes(permission, "id", "kind");
  }

  private void assignees(String kind, String tag) {
    for (Element assignee : out.select(configuration.childrenOf("acls", tag))) {
      out.add(0, kind + assignee.id());
      out.add(
          1, "Roles: " + String.join(" ", assignee.children().stream().map(Element::id).toList()));
    }
  }

  /** Prints each tag and the IDs that it references, indented by {@code level} spaces. */
  void tags(int level) {
    String indent = " ".repeat(level);
    if (configuration.childrenOf("tags").isEmpty()) {
      out.add(0, " No tags defined");
    }
    for (Element tag : out.select(configuration.childrenOf("tags"))) {
      out.add(0, indent + tag.id());
      tag.children().forEach(reference -> out.add(0, indent + "  " + reference.id()));
    }
  }

  /**
   * Prints the attributes or utilization of nodes or resources, one line for each node or resource.
   *
   * @param kind {@code node} or {@code resource}
   * @param block the block's XML tag, such as {@code utilization}
   * @param names the nodes or resources to show; empty for all
   */
  void values(String kind, String block, List<String> names) {
    String owners = kind.equals("node") ? "Node" : "Resource";
    out.add(0, owners + (block.equals("utilization") ? " Utilization:" : " Attributes:"));
    for (Element owner : owners(kind)) {
      String name = owner.get("uname", owner.id());
      Map<String, String> pairs = new TreeMap<>();
      owner.children(block).forEach(each -> pairs.putAll(PcsOutputBuilder.pairs(each)));
      if (!pairs.isEmpty() && (names.isEmpty() || names.contains(name))) {
        out.select(List.of(owner));
        out.add(0, " " + name + ": " + PcsOutputBuilder.formatInline(pairs));
      }
    }
  }

  private List<Element> owners(String kind) {
    return kind.equals("node")
        ? configuration.childrenOf("nodes")
        : new ConfigurationTree(configuration).resources();
  }

  /** Prints the constraints that refer to each of the given resources. */
  void references(List<String> resources) {
    for (String resource : resources) {
      out.add(0, "Resource: " + resource);
      List<Element> found =
          configuration.childrenOf("constraints").stream()
              .filter(each -> refersTo(each, resource))
              .toList();
      out.select(found).forEach(constraint -> out.add(1, constraint.id()));
      if (found.isEmpty()) {
        out.add(1, "No Matches.");
      }
    }
  }

  private static boolean refersTo(Element constraint, String resource) {
    return !constraint
        .findAll(part -> !ConfigurationTree.referencesTo(resource, part).isEmpty())
        .isEmpty();
  }
}
