package io.rulemaker.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Upgrades ACLs from schema series 1: users become targets, and all permissions become {@code
 * acl_permission} elements (CF-15).
 */
final class AclUpgrade {
  private static final Set<String> KINDS = Set.of("read", "write", "deny");

  private AclUpgrade() {}

  static void apply(Element configuration) {
    Element acls = configuration.child("acls");
    if (acls == null) {
      return;
    }
    List<Element> legacy = List.copyOf(acls.children());
    acls.removeChildren(child -> true);
    List<Element> roles = new ArrayList<>();
    List<Element> targets = new ArrayList<>();
    for (Element child : legacy) {
      if (child.is("acl_user")) {
        targets.add(target(child, roles));
      } else {
        roles.add(child.is("acl_role") ? role(child, child.id()) : child);
      }
    }
    roles.forEach(acls::add);
    targets.forEach(acls::add);
  }

  /**
   * Converts a user to a target. The user's own permissions move to a generated role, because a
   * target can only reference roles.
   */
  private static Element target(Element user, List<Element> roles) {
    Element target = new Element("acl_target").set("id", user.id());
    for (Element reference : user.children("role_ref")) {
      target.add("role", reference.id());
    }
    if (user.children().stream().anyMatch(child -> KINDS.contains(child.name()))) {
      Element generated = role(user, "auto-" + user.id());
      roles.add(generated);
      target.add("role", generated.id());
    }
    return target;
  }

  private static Element role(Element legacy, String id) {
    Element role = new Element("acl_role").set("id", id);
    for (Element child : legacy.children()) {
      if (KINDS.contains(child.name())) {
        role.add("acl_permission", child.id())
            .set("kind", child.name())
            .set("xpath", child.get("xpath"))
            .set("reference", child.get("ref"))
            .set("object-type", child.get("tag"))
            .set("attribute", child.get("attribute"));
      }
    }
    return role;
  }
}
