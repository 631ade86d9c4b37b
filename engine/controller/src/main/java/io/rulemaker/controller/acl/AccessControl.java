package io.rulemaker.controller.acl;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.acl.AclPermission.Kind;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.config.ClusterProperties;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Determines what one user may read and change (L-37). An element without a permission of its own
 * inherits the permission of its nearest ancestor. If an element has several permissions, deny
 * takes precedence over write, and write over read. An element to which no permission applies is
 * hidden. Not thread-safe.
 */
public final class AccessControl {
  /** The users to whom ACLs do not apply. */
  private static final Set<String> EXEMPT_USERS = Set.of("root", "hacluster");

  private final List<AclPermission> permissions;
  private @Nullable Element document;
  private int revision;
  private Map<Element, Kind> grants = Map.of();

  private AccessControl(List<AclPermission> permissions) {
    this.permissions = permissions;
  }

  public static boolean enabled(ClusterSnapshot snapshot) {
    return ClusterProperties.of(snapshot.cib(), snapshot.now()).flag("enable-acl", false);
  }

  public static boolean isExempt(String user) {
    return EXEMPT_USERS.contains(user);
  }

  /** Reads the permissions of a user and its groups from a CIB in the newest schema. */
  public static AccessControl of(Element cib, String user, Collection<String> groups) {
    List<AclPermission> permissions = new ArrayList<>();
    Element section = sectionOf(cib);
    if (section != null) {
      Set<String> roles = new HashSet<>();
      for (Element assignment : section.children()) {
        boolean applies =
            assignment.is("acl_target")
                ? user.equals(assignment.get("name", assignment.id()))
                : assignment.is("acl_group")
                    && groups.contains(assignment.get("name", assignment.id()));
        if (applies) {
          assignment.children("role").forEach(role -> roles.add(role.id()));
        }
      }
      for (Element role : section.children("acl_role")) {
        if (roles.contains(role.id())) {
          role.children("acl_permission").forEach(p -> permissions.add(AclPermission.read(p)));
        }
      }
    }
    return new AccessControl(permissions);
  }

  /** Returns the permission of each selected element, cached until the CIB changes. */
  private Map<Element, Kind> granted(Element cib) {
    if (cib != document || cib.revision() != revision) {
      grants = granted(cib, cib);
      document = cib;
      revision = cib.revision();
    }
    return grants;
  }

  /**
   * Returns the permission of each element that an ACL selects.
   *
   * @param before the CIB before a change. A write permission by ID covers only elements that
   *     existed in it, so that a user cannot gain access by reusing the ID elsewhere.
   */
  private Map<Element, Kind> granted(Element cib, Element before) {
    AclDocument searched = new AclDocument(cib);
    ElementMatcher siblings = new ElementMatcher();
    Map<Element, Kind> granted = new IdentityHashMap<>();
    for (AclPermission permission : permissions) {
      boolean mayBeForged = permission.byId() && permission.kind().mayWrite() && cib != before;
      for (Element element : permission.selection().apply(searched)) {
        if (!mayBeForged || siblings.counterpart(element, before) != null) {
          granted.merge(
              element, permission.kind(), BinaryOperator.minBy(Comparator.naturalOrder()));
        }
      }
    }
    return granted;
  }

  /**
   * Returns the part of a CIB that the user may read, or empty if there is none. A hidden element
   * with a visible descendant is reduced to its ID, and the root to its version.
   */
  public Optional<Element> readable(Element cib) {
    return Optional.ofNullable(readable(cib, Kind.DENY, granted(cib)));
  }

  private static @Nullable Element readable(
      Element element, Kind inherited, Map<Element, Kind> granted) {
    Kind kind = granted.getOrDefault(element, inherited);
    List<Element> children =
        element.children().stream()
            .map(child -> readable(child, kind, granted))
            .filter(Objects::nonNull)
            .toList();
    if (!kind.mayRead() && children.isEmpty()) {
      return null;
    }
    Element part =
        kind.mayRead() || element.parent() == null
            ? element.copyWithoutChildren()
            : new Element(element.name());
    part.set("id", element.id());
    children.forEach(part::add);
    return part;
  }

  /**
   * Adds the parts that are hidden from the user back to a CIB that the user has edited.
   *
   * @param before the complete CIB
   * @param after the changed CIB, to which the hidden parts are added
   * @return the path of the first hidden element that the user wrote; empty if there is none. The
   *     element is reported even if its content is unchanged, so that users cannot discover hidden
   *     values by guessing.
   */
  public Optional<String> restore(Element before, Element after) {
    return Optional.ofNullable(
        restore(before, after, Kind.DENY, granted(before), new ElementMatcher()));
  }

  private static @Nullable String restore(
      Element before,
      Element after,
      Kind inherited,
      Map<Element, Kind> granted,
      ElementMatcher matcher) {
    Kind kind = granted.getOrDefault(before, inherited);
    boolean bare = !kind.mayRead() && after.attributeCount() == (after.id() == null ? 0 : 1);
    if (bare) {
      before.forEachAttribute(after::set);
    } else if (!kind.mayRead() && before.parent() != null) {
      return AclChanges.path(before);
    }
    int index = 0;
    for (Element child : before.children()) {
      Element match = matcher.match(child, after);
      boolean hidden = readable(child, kind, granted) == null;
      if (match != null) {
        String violation =
            hidden && !isEmptyPlaceholder(child, match)
                ? AclChanges.path(child)
                : restore(child, match, kind, granted, matcher);
        if (violation != null) {
          return violation;
        }
        index = indexOf(match, after.children(), index) + 1;
      } else if (hidden) {
        after.insert(index++, child.copy());
      }
    }
    if (bare) {
      restoreSectionOrder(before, after);
    }
    return null;
  }

  /** Returns the index of an element in a list, starting the search at index {@code first}. */
  private static int indexOf(Element element, List<Element> among, int first) {
    int at = Math.min(first, among.size() - 1);
    while (among.get(at) != element) {
      at = (at + 1) % among.size();
    }
    return at;
  }

  /**
   * Returns whether {@code after} is the empty placeholder of a hidden section. Users see such
   * placeholders because tools expect every section to exist.
   */
  private static boolean isEmptyPlaceholder(Element before, Element after) {
    return before.id() == null && after.attributeCount() == 0 && after.children().isEmpty();
  }

  /**
   * Restores the original order of sections, because hidden sections may have been reinserted at
   * any position.
   */
  private static void restoreSectionOrder(Element before, Element after) {
    List<Element> known = new ElementMatcher().matchChildren(before, after);
    known.forEach(Element::detach);
    for (int i = 0; i < known.size(); i++) {
      after.insert(i, known.get(i));
    }
  }

  /** Returns the path of the first element that the user may not change; empty if there is none. */
  public Optional<String> refused(Element before, Element after) {
    Map<Element, Kind> grantedAfter = granted(after, before);
    AclChanges changes = new AclChanges(granted(before), grantedAfter);
    String path = changes.refused(before, after, Kind.DENY, Kind.DENY);
    if (path == null && !canWriteAcls(before)) {
      path = new AclEscalationCheck(before, after, grantedAfter).findEscalation();
    }
    return Optional.ofNullable(path);
  }

  /** Returns whether the user may write the ACLs, and could therefore obtain any permission. */
  private boolean canWriteAcls(Element cib) {
    Element section = sectionOf(cib);
    return section != null && mayWrite(cib, section);
  }

  private static @Nullable Element sectionOf(Element cib) {
    Element configuration = cib.child("configuration");
    return configuration == null ? null : configuration.child("acls");
  }

  /**
   * Returns whether setting a node attribute is equivalent to a restricted command, such as
   * shutdown.
   */
  public static boolean isCommandAttribute(String attribute) {
    return AclEscalationCheck.COMMANDS.contains(attribute);
  }

  /** Returns whether the user may change an element of a CIB. */
  public boolean mayWrite(Element cib, Element element) {
    return permission(cib, element).mayWrite();
  }

  /** Returns whether the user may read an element of a CIB. */
  public boolean mayRead(Element cib, Element element) {
    return permission(cib, element).mayRead();
  }

  /** Returns whether an XPath expression is cheap enough to evaluate in the node service. */
  public static boolean hasLinearCost(String xpath) {
    return AclDocument.hasLinearCost(xpath);
  }

  private Kind permission(Element cib, Element element) {
    Map<Element, Kind> granted = granted(cib);
    for (Element ancestor = element; ancestor != null; ancestor = ancestor.parent()) {
      Kind kind = granted.get(ancestor);
      if (kind != null) {
        return kind;
      }
    }
    return Kind.DENY;
  }
}
