package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Prints alerts, permissions, tags, and node and resource attributes in the format of pcs. */
final class PcsListings {
  private final Element configuration;
  private final PcsOutputBuilder out;

  PcsListings(Element configuration, PcsOutputBuilder out) {
    this.configuration = configuration;
    this.out = out;
  }

  private List<Element> children(String section) {
    return configuration.getOrCreateChild(section).children();
  }

  void alerts() {
    out.add(0, "Alerts:");
    if (children("alerts").isEmpty()) {
      out.add(0, " No alerts defined");
    }
    for (Element alert : children("alerts")) {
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
    for (Element block : owner.children("instance_attributes")) {
      out.add(
          0, indent + "Options: " + PcsOutputBuilder.formatInline(PcsOutputBuilder.pairs(block)));
    }
    for (Element block : owner.children("meta_attributes")) {
      out.add(
          0,
          indent + "Meta options: " + PcsOutputBuilder.formatInline(PcsOutputBuilder.pairs(block)));
    }
  }

  /** Prints ACL users, groups and roles. */
  void permissions(boolean enabled) {
    out.add(0, enabled ? "ACLs are enabled" : "ACLs are disabled, run 'pcs acl enable' to enable");
    out.space();
    holders("User: ", "acl_target");
    holders("Group: ", "acl_group");
    for (Element role : configuration.getOrCreateChild("acls").children("acl_role")) {
      out.add(0, "Role: " + role.id());
      if (role.has("description")) {
        out.add(1, "Description: " + role.get("description"));
      }
      for (Element permission : role.children("acl_permission")) {
        String object =
            permission.has("xpath")
                ? "xpath " + permission.get("xpath")
                : permission.has("reference")
                    ? "id " + permission.get("reference")
                    : PcsOutputBuilder.formatInline(
                        PcsOutputBuilder.attributes(permission, "id", "kind"));
        out.add(
            1,
            "Permission: " + permission.get("kind") + " " + object + " (" + permission.id() + ")");
      }
    }
  }

  private void holders(String kind, String tag) {
    for (Element holder : configuration.getOrCreateChild("acls").children(tag)) {
      out.add(0, kind + holder.id());
      out.add(
          1, "Roles: " + String.join(" ", holder.children().stream().map(Element::id).toList()));
    }
  }

  /**
   * Prints tags with the ids that they reference.
   *
   * @param level the indentation of the tag names, in spaces
   */
  void tags(int level) {
    String indent = " ".repeat(level);
    if (children("tags").isEmpty()) {
      out.add(0, " No tags defined");
    }
    for (Element tag : children("tags")) {
      out.add(0, indent + tag.id());
      tag.children().forEach(thing -> out.add(0, indent + "  " + thing.id()));
    }
  }

  /**
   * Prints the values in a block of each node or resource, one line per owner.
   *
   * @param kind {@code node} or {@code resource}
   * @param block the block's XML tag, such as {@code utilization}
   * @param names the nodes or resources to show; empty for all
   */
  void values(String kind, String block, List<String> names) {
    String what = block.equals("utilization") ? "Utilization" : "Attributes";
    out.add(
        0, kind.substring(0, 1).toUpperCase(Locale.ROOT) + kind.substring(1) + " " + what + ":");
    for (Element owner : owners(kind)) {
      String name = owner.get("uname", owner.id());
      Map<String, String> pairs = new TreeMap<>();
      owner.children(block).forEach(each -> pairs.putAll(PcsOutputBuilder.pairs(each)));
      if (!pairs.isEmpty() && (names.isEmpty() || names.contains(name))) {
        out.add(0, " " + name + ": " + PcsOutputBuilder.formatInline(pairs));
      }
    }
  }

  private List<Element> owners(String kind) {
    return kind.equals("node")
        ? children("nodes")
        : within(configuration.getOrCreateChild("resources"), ConfigurationTree::isResource);
  }

  /** Prints the constraints that refer to each of the given resources. */
  void references(List<String> resources) {
    for (String resource : resources) {
      out.add(0, "Resource: " + resource);
      List<Element> found =
          children("constraints").stream()
              .filter(each -> !within(each, part -> names(part, resource)).isEmpty())
              .toList();
      found.forEach(constraint -> out.add(1, constraint.id()));
      if (found.isEmpty()) {
        out.add(1, "No Matches.");
      }
    }
  }

  private static boolean names(Element part, String resource) {
    return part.is("resource_ref") && resource.equals(part.id())
        || List.of("rsc", "with-rsc", "first", "then").stream()
            .anyMatch(attribute -> resource.equals(part.get(attribute)));
  }

  private static List<Element> within(Element top, Predicate<Element> wanted) {
    List<Element> found = new ArrayList<>();
    top.walk(
        element -> {
          if (wanted.test(element)) {
            found.add(element);
          }
        });
    return found;
  }
}
