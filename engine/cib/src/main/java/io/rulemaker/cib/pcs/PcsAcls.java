package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;

/**
 * Implements {@code pcs acl …}: roles with permissions, and the users and groups assigned to them.
 */
final class PcsAcls {
  private static final List<String> RIGHTS = List.of("read", "write", "deny");

  private final ConfigurationEdit edit;
  private final PcsArguments words;
  private final Element acls;

  PcsAcls(ConfigurationEdit edit, PcsArguments words) {
    this.edit = edit;
    this.words = words;
    this.acls = edit.result().getOrCreateChild("acls");
  }

  String execute() throws EditException {
    String what = words.next("enable, disable, role, user, group or permission");
    if (what.equals("enable") || what.equals("disable")) {
      edit.property("enable-acl", Boolean.toString(what.equals("enable")));
      return "access control lists: " + what + "d";
    }
    String verb = words.next("the subcommand");
    if (what.equals("permission")) {
      return permission(verb);
    }
    boolean create = verb.equals("create");
    if (what.equals("role") && (verb.equals("assign") || verb.equals("unassign"))) {
      return assign(verb);
    }
    if (!create && !verb.equals("delete") && !verb.equals("remove")) {
      throw new EditException(
          "unknown subcommand [" + verb + "]; expected create, delete, assign or unassign");
    }
    String id = words.next("the name");
    return switch (what) {
      case "role" -> create ? createRole(id) : deleteRole(id);
      case "user" -> create ? createHolder("acl_target", id) : delete("acl_target", id);
      case "group" -> create ? createHolder("acl_group", id) : delete("acl_group", id);
      default ->
          throw new EditException(
              "unknown subcommand [" + what + "]; expected role, user, group or permission");
    };
  }

  private String createRole(String id) throws EditException {
    rejectDuplicateId("acl_role", id);
    Element role = acls.add(new Element("acl_role").set("id", id));
    words.pairs().forEach(role::set); // the description
    permissions(role);
    return "created role " + id;
  }

  /** Parses permissions such as {@code read xpath PATH write id ID …} and adds them to a role. */
  private void permissions(Element role) throws EditException {
    while (words.has()) {
      String right = words.next("read, write or deny");
      String kind = words.next("xpath or id");
      if (!RIGHTS.contains(right) || !kind.equals("xpath") && !kind.equals("id")) {
        throw new EditException(
            "invalid permission ["
                + right
                + " "
                + kind
                + "]; expected read|write|deny, then xpath PATH or id ID");
      }
      role.add(new Element("acl_permission"))
          .set("id", edit.tree().unusedId(role.id() + "-" + right))
          .set("kind", right)
          .set(
              kind.equals("id") ? "reference" : "xpath",
              words.next("the target of the permission"));
    }
  }

  private String permission(String verb) throws EditException {
    String id = words.next("the id");
    if (verb.equals("add")) {
      permissions(find("acl_role", id));
      return "added permissions to role " + id;
    }
    Element permission = edit.tree().find(id);
    if (permission == null || !permission.is("acl_permission")) {
      throw unknown("acl_permission", id);
    }
    permission.detach();
    return "deleted permission " + id;
  }

  private String createHolder(String tag, String name) throws EditException {
    rejectDuplicateId(tag, name);
    Element holder = new Element(tag).set("id", name);
    for (String role : words.rest()) {
      holder.add(new Element("role").set("id", find("acl_role", role).id()));
    }
    acls.add(holder);
    return name + " has roles " + holder.children().stream().map(Element::id).toList();
  }

  private String assign(String verb) throws EditException {
    String role = find("acl_role", words.next("the role")).id();
    words.take("to", "from");
    boolean group = words.take("group");
    words.take("user");
    String name = words.next("the user or group");
    words.end();
    Element holder = holder(group ? "acl_group" : "acl_target", name);
    if (holder == null && !group) {
      holder = holder("acl_group", name);
    }
    if (holder == null) {
      throw unknown(group ? "acl_group" : "acl_target", name);
    }
    holder.removeChildren(known -> role.equals(known.id()));
    if (verb.equals("assign")) {
      holder.add(new Element("role").set("id", role));
    }
    return name + " has roles " + holder.children().stream().map(Element::id).toList();
  }

  private String deleteRole(String id) throws EditException {
    String message = delete("acl_role", id);
    acls.children()
        .forEach(holder -> holder.removeChildren(r -> r.is("role") && id.equals(r.id())));
    return message;
  }

  private String delete(String tag, String id) throws EditException {
    find(tag, id).detach();
    return "deleted " + id;
  }

  private void rejectDuplicateId(String tag, String id) throws EditException {
    if (holder(tag, id) != null) {
      throw new EditException(
          EditException.Kind.EXISTS, "[" + id + "] already exists; choose another name");
    }
  }

  /**
   * Looks up an ACL element by tag and id, since a user may have the same id as another element.
   */
  private Element holder(String tag, String id) {
    return acls.children(tag).stream()
        .filter(known -> id.equals(known.id()))
        .findFirst()
        .orElse(null);
  }

  private Element find(String tag, String id) throws EditException {
    Element found = holder(tag, id);
    if (found == null) {
      throw unknown(tag, id);
    }
    return found;
  }

  private static EditException unknown(String tag, String id) {
    return new EditException(
        EditException.Kind.NO_SUCH_THING,
        tag.replace("acl_target", "user").replace("acl_", "") + " [" + id + "] not found");
  }
}
