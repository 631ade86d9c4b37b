package io.rulemaker.cib.crmsh;

import static io.rulemaker.cib.crmsh.BlockText.CONTINUATION;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.Map;
import java.util.Set;

/**
 * Reads and writes access control statements (L-37): {@code role ID RIGHT WHAT…}, {@code acl_target
 * USER ROLE…}, {@code acl_group GROUP ROLE…}, and the legacy {@code user USER role:ROLE… RIGHT
 * WHAT…}.
 */
record AclStatements(Sections sections, StatementCursor words) {

  private static final Set<String> RIGHTS = Set.of("read", "write", "deny");

  /** Maps ACL shortcuts without an argument, such as {@code status}, to their XPath. */
  private static final Map<String, String> SHORTCUTS =
      Map.of(
          "cib", "/cib",
          "status", "/cib/status",
          "property", "//crm_config/cluster_property_set",
          "node", "//nodes/node",
          "nodeattr", "//nodes/node/instance_attributes",
          "nodeutil", "//nodes/node/utilization");

  /** Maps ACL shortcuts with an argument, such as {@code meta:web}, to an XPath template. */
  private static final Map<String, String> NAMED_SHORTCUTS =
      Map.of(
          "property", "//crm_config/cluster_property_set/nvpair[@name='%s']",
          "node", "//nodes/node[@uname='%s']",
          "nodeattr", "//nodes/node/instance_attributes/nvpair[@name='%s']",
          "nodeutil", "//nodes/node[@uname='%s']/utilization",
          "location", "//rsc_location[@id='cli-prefer-%1$s' and @rsc='%1$s']",
          "meta", "//primitive[@id='%s']/meta_attributes",
          "params", "//primitive[@id='%s']/instance_attributes",
          "utilization", "//primitive[@id='%s']/utilization");

  /** Maps the keywords for a permission's target to XML attributes. */
  private static final Map<String, String> ATTRIBUTES =
      Map.of(
          "xpath", "xpath",
          "ref", "reference",
          "tag", "object-type",
          "type", "object-type",
          "attribute", "attribute");

  void execute(String verb) throws EditException {
    String id = words.next("the id");
    switch (verb) {
      case "role" -> role(id);
      case "user" -> user(id);
      default -> put(members(verb, id));
    }
    words.end();
  }

  private void role(String id) throws EditException {
    Element replaced = sections.replaced(words, id, "acl_role");
    UniqueIdGenerator ids = new UniqueIdGenerator(sections.configuration(), replaced);
    Element role = new Element("acl_role").set("id", ids.of(id));
    role.set("description", words.takePair("description"));
    permissions(role, ids);
    sections.put(role, replaced);
  }

  private void permissions(Element role, UniqueIdGenerator ids) throws EditException {
    for (int number = 0; RIGHTS.contains(words.peek()); number++) {
      Element permission = role.add("acl_permission", ids.of(role.id() + "-" + number));
      permission.set("kind", words.next("the permission (read, write or deny)"));
      do {
        selection(permission, words.next("the target of the permission"));
      } while (words.has() && !RIGHTS.contains(words.peek()));
    }
  }

  private void selection(Element permission, String word) throws EditException {
    int colon = word.indexOf(':');
    String kind = colon < 0 ? word : word.substring(0, colon);
    String name = colon < 0 ? null : word.substring(colon + 1);
    if (name != null && ATTRIBUTES.containsKey(kind)) {
      permission.set(ATTRIBUTES.get(kind), name);
    } else if (name == null && SHORTCUTS.containsKey(kind)) {
      permission.set("xpath", SHORTCUTS.get(kind));
    } else if (name != null && NAMED_SHORTCUTS.containsKey(kind)) {
      String[] names = name.split(":", 2);
      String path = NAMED_SHORTCUTS.get(kind).formatted(names[0]);
      permission.set(
          "xpath", names.length == 1 ? path : path + "/nvpair[@name='" + names[1] + "']");
    } else {
      throw words.error(
          "invalid permission target '"
              + word
              + "'; expected xpath:PATH, ref:ID, tag:TAG, or a shortcut such as"
              + " meta:RESOURCE:NAME, property or status");
    }
  }

  /**
   * Reads a legacy {@code user} statement. The user's own rights move to a generated role, because
   * only roles have rights in the current schema.
   */
  private void user(String id) throws EditException {
    Element target = new Element("acl_target").set("id", id);
    while (words.peek().startsWith("role:")) {
      String role = words.next("a role").substring("role:".length());
      target.add("role", role);
    }
    if (RIGHTS.contains(words.peek())) {
      role("auto-" + id);
      target.add("role", "auto-" + id);
    }
    put(target);
  }

  private Element members(String tag, String id) throws EditException {
    Element members = new Element(tag).set("id", id);
    while (words.has()) {
      members.add("role", words.next("a role"));
    }
    return members;
  }

  /** Adds or replaces an ACL user or group. An element of another type may have the same ID. */
  private void put(Element fresh) {
    Element acls = sections.configuration().getOrCreateChild("acls");
    sections.put(fresh, acls.child(fresh.name(), "id", fresh.id()));
  }

  /** Returns the statement for an ACL element. */
  static String write(Element acl) {
    StringBuilder out = new StringBuilder();
    for (Element child : acl.children()) {
      out.append(CONTINUATION).append(acl.is("acl_role") ? permission(child) : child.id());
    }
    String verb = acl.is("acl_role") ? "role" : acl.name();
    return verb + " " + acl.id() + BlockText.optional(acl, "description") + out;
  }

  private static String permission(Element permission) {
    StringBuilder out = new StringBuilder(permission.get("kind", ""));
    for (String word : new String[] {"xpath", "tag", "ref", "attribute"}) {
      String value = permission.get(ATTRIBUTES.get(word));
      if (value != null) {
        out.append(' ').append(BlockText.quoted(word + ":" + value));
      }
    }
    return out.toString();
  }
}
