package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;

/** Copies elements to their place in another version of the same configuration. */
final class Counterparts {
  private Counterparts() {}

  /** Copies a name-value pair to the matching set of an object in the target configuration. */
  static void copyPair(Element pair, Element owner, Element target) {
    Element set = counterpart(pair.parent(), owner, target);
    insertLike(pair, set, pair.copy().set("id", unusedId(pair, target)));
  }

  /** Returns the set of an object that corresponds to a current set, creating it if needed. */
  private static Element counterpart(Element set, Element owner, Element target) {
    Element same = owner.child(set.name(), "id", set.id());
    if (same != null && (same.child("rule") == null || set.child("rule") != null)) {
      return same;
    }
    // Files usually omit set IDs, so match a set that the file also writes to by its content.
    return owner.children(set.name()).stream()
        .filter(other -> other.child("rule") == null && sharesName(set, other))
        .findFirst()
        .orElseGet(
            () ->
                insertLike(set, owner, set.copyWithoutChildren().set("id", unusedId(set, target))));
  }

  private static boolean sharesName(Element set, Element other) {
    return set.children("nvpair").stream()
        .anyMatch(pair -> other.child("nvpair", "name", pair.get("name", "")) != null);
  }

  /**
   * Inserts a copy at the position of its original, so that the order does not show as a change.
   */
  static Element insertLike(Element original, Element parent, Element copy) {
    int position = original.parent().children().indexOf(original);
    parent.insert(Math.min(position, parent.children().size()), copy);
    return copy;
  }

  private static String unusedId(Element element, Element target) {
    return new ConfigurationTree(target).unusedId(element.id());
  }
}
