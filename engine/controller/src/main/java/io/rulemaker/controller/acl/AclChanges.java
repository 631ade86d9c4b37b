package io.rulemaker.controller.acl;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.acl.AclPermission.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds unauthorized changes between two versions of the CIB. A change must be permitted in both
 * versions, so that it cannot grant itself the permission it needs.
 */
final class AclChanges {
  private final Map<Element, Kind> grantedBefore;
  private final Map<Element, Kind> grantedAfter;
  private final ElementMatcher siblings = new ElementMatcher();

  AclChanges(Map<Element, Kind> grantedBefore, Map<Element, Kind> grantedAfter) {
    this.grantedBefore = grantedBefore;
    this.grantedAfter = grantedAfter;
  }

  /**
   * Compares two versions of an element.
   *
   * @return the path of the first element that was changed without permission; null if none
   */
  String refused(Element before, Element after, Kind aboveBefore, Kind aboveAfter) {
    Kind was = grantedBefore.getOrDefault(before, aboveBefore);
    Kind is = grantedAfter.getOrDefault(after, aboveAfter);
    boolean free = was.mayWrite() && is.mayWrite();
    boolean sameAttributes =
        before.copyWithoutChildren().contentEquals(after.copyWithoutChildren());
    if (!free && !(sameAttributes && sameOrder(before, after))) {
      return path(before);
    }
    Set<Element> known = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Element child : before.children()) {
      Element match = siblings.match(child, after);
      known.add(match);
      String path =
          match != null
              ? refused(child, match, was, is)
              : checkSubtreeWritable(child, was, grantedBefore);
      if (path != null) {
        return path;
      }
    }
    for (Element child : after.children()) {
      // A second element with the same ID counts as newly added.
      String path = known.contains(child) ? null : checkSubtreeWritable(child, is, grantedAfter);
      if (path != null) {
        return path;
      }
    }
    return null;
  }

  private boolean sameOrder(Element before, Element after) {
    Set<Element> matched = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Element> expected = new ArrayList<>();
    for (Element child : before.children()) {
      Element match = siblings.match(child, after);
      if (match != null && matched.add(match)) {
        expected.add(match);
      }
    }
    Iterator<Element> next = expected.iterator();
    return after.children().stream()
        .filter(matched::contains)
        .allMatch(child -> child == next.next());
  }

  /**
   * Checks that an added or removed element and all its descendants are writable. Returns the path
   * of the first that is not, or null.
   */
  private static String checkSubtreeWritable(
      Element element, Kind above, Map<Element, Kind> granted) {
    Kind kind = granted.getOrDefault(element, above);
    if (!kind.mayWrite()) {
      return path(element);
    }
    for (Element child : element.children()) {
      String path = checkSubtreeWritable(child, kind, granted);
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
