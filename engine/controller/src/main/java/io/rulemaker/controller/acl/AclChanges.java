package io.rulemaker.controller.acl;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.acl.AclPermission.Kind;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds unauthorized changes between two versions of the CIB. A change must be permitted in both
 * versions, so that a user cannot gain a permission through the very change that requires it.
 */
final class AclChanges {
  private final Map<Element, Kind> grantedBefore;
  private final Map<Element, Kind> grantedAfter;
  private final ElementMatcher siblings = new ElementMatcher();

  AclChanges(Map<Element, Kind> grantedBefore, Map<Element, Kind> grantedAfter) {
    this.grantedBefore = grantedBefore;
    this.grantedAfter = grantedAfter;
  }

  /** Returns the path of the first element that was changed without permission, or null. */
  @Nullable String refused(
      Element before, Element after, Kind inheritedBefore, Kind inheritedAfter) {
    Kind kindBefore = grantedBefore.getOrDefault(before, inheritedBefore);
    Kind kindAfter = grantedAfter.getOrDefault(after, inheritedAfter);
    boolean writable = kindBefore.mayWrite() && kindAfter.mayWrite();
    boolean sameAttributes =
        before.copyWithoutChildren().contentEquals(after.copyWithoutChildren());
    if (!writable && !(sameAttributes && sameOrder(before, after))) {
      return path(before);
    }
    Set<Element> known = new HashSet<>();
    for (Element child : before.children()) {
      Element match = siblings.match(child, after);
      known.add(match);
      String path =
          match != null
              ? refused(child, match, kindBefore, kindAfter)
              : checkWritable(List.of(child), kindBefore, grantedBefore);
      if (path != null) {
        return path;
      }
    }
    for (Element child : after.children()) {
      // A second element with the same ID counts as newly added.
      String path = known.contains(child) ? null : checkAddition(child, kindAfter);
      if (path != null) {
        return path;
      }
    }
    return null;
  }

  /**
   * Checks a new element. A meta attribute set that has only an ID and no permission of its own may
   * be created in order to hold values that the user may write.
   */
  private @Nullable String checkAddition(Element added, Kind inherited) {
    boolean holdsValues =
        !isExplicitlyDenied(added)
            && added.is("meta_attributes")
            && added.attributeCount() == 1
            && added.has("id")
            && !added.children().isEmpty()
            && !grantedAfter.containsKey(added);
    return checkWritable(holdsValues ? added.children() : List.of(added), inherited, grantedAfter);
  }

  /** Returns whether the permission of the nearest ancestor denies access to an element. */
  private boolean isExplicitlyDenied(Element element) {
    for (Element ancestor = element.parent(); ancestor != null; ancestor = ancestor.parent()) {
      if (grantedAfter.containsKey(ancestor)) {
        return !grantedAfter.get(ancestor).mayRead();
      }
    }
    return false;
  }

  private boolean sameOrder(Element before, Element after) {
    Set<Element> expected = new LinkedHashSet<>(siblings.matchChildren(before, after));
    return after.children().stream()
        .filter(expected::contains)
        .toList()
        .equals(List.copyOf(expected));
  }

  /** Returns the path of the first element in the subtrees that is not writable, or null. */
  private static @Nullable String checkWritable(
      List<Element> subtrees, Kind inherited, Map<Element, Kind> granted) {
    for (Element element : subtrees) {
      Kind kind = granted.getOrDefault(element, inherited);
      String path =
          kind.mayWrite() ? checkWritable(element.children(), kind, granted) : path(element);
      if (path != null) {
        return path;
      }
    }
    return null;
  }

  static String path(Element element) {
    String own =
        "/" + element.name() + (element.id() == null ? "" : "[@id='" + element.id() + "']");
    return element.parent() == null ? own : path(element.parent()) + own;
  }
}
