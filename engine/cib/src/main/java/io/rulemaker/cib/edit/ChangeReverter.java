package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reverts one configuration change while keeping later changes. An attribute is restored only if no
 * later change has modified it. Elements that the change added are removed, and elements that it
 * deleted are inserted again. A container that the change added, such as a section or a group,
 * remains if a later change has put entries into it.
 */
public final class ChangeReverter {
  /** The elements in which the order of the children is significant. */
  private static final Set<String> ORDERED = Set.of("group", "resource_set");

  private final Set<String> conflicts = new LinkedHashSet<>();

  private ChangeReverter() {}

  /**
   * Reverts a change.
   *
   * @param current the current configuration, which is modified in place
   * @param before the configuration before the change
   * @param after the configuration after the change
   * @return the tag and ID of each element on which the change conflicts with a later one,
   *     including by a reference that would be left without a target
   */
  public static List<String> apply(Element current, Element before, Element after) {
    ChangeReverter reverter = new ChangeReverter();
    Element unreverted = current.copy();
    reverter.revert(current, before, after);
    reverter.conflicts.addAll(BrokenReferences.find(before, unreverted, current));
    return List.copyOf(reverter.conflicts);
  }

  private void revert(Element current, Element before, Element after) {
    restoreAttributes(current, before, after);
    for (Element changed : after.children()) {
      Element present = counterpart(current, changed);
      Element old = counterpart(before, changed);
      if (present != null && old == null) {
        remove(present, changed);
      } else if (present != null) {
        revert(present, old, changed);
      } else if (old != null && !old.contentEquals(changed)) {
        conflicts.add(changed.toString());
      }
    }
    if (ORDERED.contains(current.name())) {
      restoreOrder(current, before, after);
    }
    for (Element old : before.children()) {
      if (counterpart(after, old) == null) {
        restore(current, old);
      }
    }
  }

  private void restoreAttributes(Element current, Element before, Element after) {
    TreeSet<String> names = new TreeSet<>();
    before.forEachAttribute((name, value) -> names.add(name));
    after.forEachAttribute((name, value) -> names.add(name));
    names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
    for (String name : names) {
      if (Objects.equals(current.get(name), after.get(name))) {
        current.set(name, before.get(name));
      } else if (!Objects.equals(current.get(name), before.get(name))) {
        conflicts.add(current.toString());
      }
    }
  }

  /** Removes an element that the change added, except for the entries that were added later. */
  private void remove(Element present, Element added) {
    noteIfDifferent(present, added);
    for (Element entry : entries(added)) {
      Element presentEntry = counterpart(present, entry);
      if (presentEntry != null) {
        remove(presentEntry, entry);
      }
    }
    if (entries(present).isEmpty()) {
      present.detach();
    }
  }

  /** Inserts an element that the change deleted, or its entries if it has been created again. */
  private void restore(Element parent, Element old) {
    Element present = counterpart(parent, old);
    if (present == null) {
      parent.insert(position(parent, old), old.copy());
    } else {
      noteIfDifferent(present, old);
      entries(old).forEach(entry -> restore(present, entry));
    }
  }

  /** Records a conflict if two versions differ. Sections and sets are compared entry by entry. */
  private void noteIfDifferent(Element present, Element expected) {
    boolean comparedAsWhole =
        ConfigurationTree.isResource(present)
            || (entries(present).isEmpty() && entries(expected).isEmpty());
    if (comparedAsWhole && !present.contentEquals(expected)) {
      conflicts.add(present.toString());
    }
  }

  /**
   * Returns the children that are independent of each other: the objects of a section, the members
   * of a group or clone, operations, and name-value pairs.
   */
  private static List<Element> entries(Element element) {
    if (element.is("group") || element.is("clone")) {
      return ConfigurationTree.members(element);
    }
    return element.children().stream()
        .filter(child -> element.attributeCount() == 0 || child.is("nvpair") || child.is("op"))
        .toList();
  }

  /** Restores the order of the children that exist in all three versions. */
  private void restoreOrder(Element current, Element before, Element after) {
    List<Element> old = counterparts(current, before);
    List<Element> changed = counterparts(current, after);
    old.retainAll(changed);
    changed.retainAll(old);
    List<Element> present = current.children().stream().filter(old::contains).toList();
    if (old.equals(changed) || old.equals(present)) {
      return;
    }
    if (!present.equals(changed)) {
      conflicts.add(current.toString());
      return;
    }
    List<Integer> positions = present.stream().map(current.children()::indexOf).toList();
    present.forEach(Element::detach);
    for (int i = 0; i < old.size(); i++) {
      current.insert(positions.get(i), old.get(i));
    }
  }

  /**
   * Returns the children of {@code current} that {@code other} also has, in the order of {@code
   * other}.
   */
  private static List<Element> counterparts(Element current, Element other) {
    return other.children().stream()
        .map(child -> counterpart(current, child))
        .filter(Objects::nonNull)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /**
   * Returns the child of {@code parent} that has the same tag and ID as {@code wanted}, or null.
   * Elements without an ID are matched by tag or, if that is ambiguous, by content.
   */
  private static Element counterpart(Element parent, Element wanted) {
    boolean single = wanted.id() == null && wanted.parent().children(wanted.name()).size() == 1;
    for (Element child : parent.children(wanted.name())) {
      if (wanted.id() == null
          ? single || child.contentEquals(wanted)
          : wanted.id().equals(child.id())) {
        return child;
      }
    }
    return null;
  }

  /**
   * Returns the index at which to reinsert a deleted element: after the nearest preceding sibling
   * that still exists.
   */
  private static int position(Element current, Element old) {
    List<Element> siblings = old.parent().children();
    for (int i = siblings.indexOf(old) - 1; i >= 0; i--) {
      Element neighbour = counterpart(current, siblings.get(i));
      if (neighbour != null) {
        return current.children().indexOf(neighbour) + 1;
      }
    }
    return 0;
  }
}
