package io.rulemaker.cib.pcs;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.util.List;

/** Implements {@code pcs acl …}: roles with permissions, and their users and groups. */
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
    String subject = words.verb("enable", "disable", "role", "user", "group", "permission");
    if (subject.equals("enable") || subject.equals("disable")) {
      edit.property("enable-acl", Boolean.toString(subject.equals("enable")));
      return "access control lists: " + subject + "d";
    }
    if (subject.equals("permission")) {
      return permission(words.verb("add", "delete", "remove"));
    }
    String verb =
        subject.equals("role")
            ? words.verb("create", "delete", "remove", "assign", "unassign")
            : words.verb("create", "delete", "remove");
    if (verb.equals("assign") || verb.equals("unassign")) {
      return assign(verb);
    }
    boolean create = verb.equals("create");
    String id = words.next("the name");
    if (subject.equals("role")) {
      return create ? createRole(id) : deleteRole(id);
    }
    String tag = subject.equals("user") ? "acl_target" : "acl_group";
    return create ? createAssignee(tag, id) : delete(tag, id);
  }

  private String createRole(String id) throws EditException {
    rejectDuplicateId("acl_role", id);
    Element role = acls.add("acl_role", id);
    words.pairs().forEach(role::set); // NAME=VALUE arguments, such as description, are attributes.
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
            "invalid permission '%s %s'; expected read|write|deny, then xpath PATH or id ID"
                .formatted(right, kind));
      }
      Element permission =
          role.add("acl_permission", edit.tree().unusedId(role.id() + "-" + right));
      String target = words.next("the target of the permission");
      permission.set("kind", right).set(kind.equals("id") ? "reference" : "xpath", target);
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

  private String createAssignee(String tag, String name) throws EditException {
    rejectDuplicateId(tag, name);
    Element assignee = new Element(tag).set("id", name);
    for (String role : words.rest()) {
      assignee.add("role", find("acl_role", role).id());
    }
    acls.add(assignee);
    return name + " has roles " + assignee.children().stream().map(Element::id).toList();
  }

  private String assign(String verb) throws EditException {
    String role = find("acl_role", words.next("the role")).id();
    words.take("to", "from");
    boolean group = words.take("group");
    words.take("user");
    String name = words.next("the user or group");
    words.end();
    Element assignee = acls.child(group ? "acl_group" : "acl_target", "id", name);
    if (assignee == null && !group) {
      assignee = acls.child("acl_group", "id", name);
    }
    if (assignee == null) {
      throw unknown(group ? "acl_group" : "acl_target", name);
    }
    assignee.removeChildren(known -> role.equals(known.id()));
    if (verb.equals("assign")) {
      assignee.add("role", role);
    }
    return name + " has roles " + assignee.children().stream().map(Element::id).toList();
  }

  private String deleteRole(String id) throws EditException {
    String message = delete("acl_role", id);
    acls.children()
        .forEach(assignee -> assignee.removeChildren(r -> r.is("role") && id.equals(r.id())));
    return message;
  }

  private String delete(String tag, String id) throws EditException {
    find(tag, id).detach();
    return "deleted " + id;
  }

  private void rejectDuplicateId(String tag, String id) throws EditException {
    if (acls.child(tag, "id", id) != null) {
      throw EditException.exists("'" + id + "' already exists; choose another name");
    }
  }

  private Element find(String tag, String id) throws EditException {
    Element found = acls.child(tag, "id", id);
    if (found == null) {
      throw unknown(tag, id);
    }
    return found;
  }

  private static EditException unknown(String tag, String id) {
    return EditException.notFound(
        tag.replace("acl_target", "user").replace("acl_", "") + " '" + id + "' not found");
  }
}
