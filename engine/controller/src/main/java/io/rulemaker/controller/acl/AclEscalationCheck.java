package io.rulemaker.controller.acl;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.SecretReference;
import io.rulemaker.controller.acl.AclPermission.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Detects privilege escalation through elements that a user is allowed to write. A change escalates
 * if it modifies, enables or disables the ACLs, requests fencing or shutdown, or refers to a secret
 * or a hidden element and could thereby reveal its content.
 */
final class AclEscalationCheck {
  /** Options and attributes that are equivalent to commands that restricted users may not run. */
  static final Set<String> COMMANDS = Set.of("enable-acl", "terminate", "shutdown");

  private final Element before;
  private final Element after;
  private final Map<Element, Kind> granted;
  private final ElementMatcher siblings = new ElementMatcher();

  /**
   * Whether the user can read all elements that a key denotes. A key identifies either the target
   * of an {@code id-ref} or the nvpairs with a given name.
   */
  private Map<String, Boolean> visibility;

  /** Creates a check; {@code granted} holds the permissions in the changed CIB. */
  AclEscalationCheck(Element before, Element after, Map<Element, Kind> granted) {
    this.before = before;
    this.after = after;
    this.granted = granted;
  }

  /** Returns the path of the first element that would escalate the user's privileges, or null. */
  String findEscalation() {
    if (!same(aclSections(before), aclSections(after))) {
      return "/cib/configuration/acls";
    }
    List<Element> commands = commands(after);
    if (!same(commands(before), commands)) {
      return commands.isEmpty()
          ? "/cib/configuration/crm_config"
          : AclChanges.path(commands.get(commands.size() - 1));
    }
    String[] found = new String[1];
    after.walk(
        element -> {
          if (found[0] == null
              && hasReference(element)
              && !existedUnchanged(element)
              && !canReadReferences(element)) {
            found[0] = AclChanges.path(element);
          }
        });
    return found[0];
  }

  private static List<Element> aclSections(Element cib) {
    Element configuration = cib.child("configuration");
    return configuration == null ? List.of() : configuration.children("acls");
  }

  /**
   * Returns copies of the attribute sets that contain a setting named in {@code COMMANDS}. Each
   * copy keeps its score and rules but omits all other settings.
   */
  private static List<Element> commands(Element cib) {
    List<Element> found = new ArrayList<>();
    Element configuration = cib.child("configuration");
    if (configuration != null) {
      configuration.walk(
          element -> {
            if (element.children("nvpair").stream().anyMatch(AclEscalationCheck::isCommand)) {
              Element set = element.copy();
              set.removeChildren(child -> child.is("nvpair") && !isCommand(child));
              found.add(set);
            }
          });
    }
    return found;
  }

  private static boolean isCommand(Element pair) {
    return COMMANDS.contains(pair.get("name", ""));
  }

  private static boolean same(List<Element> left, List<Element> right) {
    boolean same = left.size() == right.size();
    for (int i = 0; same && i < left.size(); i++) {
      same = left.get(i).contentEquals(right.get(i));
    }
    return same;
  }

  /** Returns whether an element refers to another element, a setting or a secret. */
  private static boolean hasReference(Element element) {
    return element.has("id-ref") || comparesWithSetting(element) || hasSecret(element);
  }

  private static boolean hasSecret(Element element) {
    return SecretReference.occursIn(element.get("value"));
  }

  private static boolean comparesWithSetting(Element element) {
    return element.has("value-source") && !"literal".equals(element.get("value-source"));
  }

  /**
   * Returns whether the element was already present and identical before the change. If it is a
   * rule expression that reads a parameter or meta-attribute ({@code value-source}), its ancestors
   * must be unchanged too.
   */
  private boolean existedUnchanged(Element element) {
    Element is = element;
    Element was = siblings.counterpart(element, before);
    while (was != null && is.copyWithoutChildren().contentEquals(was.copyWithoutChildren())) {
      if (is.parent() == null || !comparesWithSetting(element)) {
        return true;
      }
      is = is.parent();
      was = was.parent();
    }
    return false;
  }

  /**
   * Returns whether the user can read everything that an element refers to. Missing elements count
   * as hidden, so that the response does not reveal whether an element exists.
   */
  private boolean canReadReferences(Element element) {
    if (visibility == null) {
      visibility = new HashMap<>();
      indexVisibility(after, Kind.DENY);
    }
    String source =
        comparesWithSetting(element)
            ? setting(element.get("value"))
            : reference(element, element.get("id-ref"));
    return !hasSecret(element) && visibility.getOrDefault(source, false);
  }

  private static String setting(String name) {
    return "setting " + name;
  }

  private static String reference(Element element, String id) {
    return element.name() + " " + id;
  }

  /** Records which elements of a subtree are visible, and returns whether all of them are. */
  private boolean indexVisibility(Element element, Kind inherited) {
    Kind kind = granted.getOrDefault(element, inherited);
    boolean all = kind.mayRead() && !hasSecret(element);
    for (Element child : element.children()) {
      all &= indexVisibility(child, kind);
    }
    if (element.id() != null) {
      visibility.merge(reference(element, element.id()), all, Boolean::logicalAnd);
    }
    if (element.is("nvpair")) {
      visibility.merge(setting(element.get("name")), all, Boolean::logicalAnd);
    }
    return all;
  }
}
