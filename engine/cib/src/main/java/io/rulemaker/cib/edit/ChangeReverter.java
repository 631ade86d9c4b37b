package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Reverts one configuration change while keeping later changes. An attribute is restored only if no
 * later change has modified it. Elements that the change added are removed, and elements that it
 * deleted are inserted again.
 */
public final class ChangeReverter {
  private ChangeReverter() {}

  /**
   * Reverts a change.
   *
   * @param current the current configuration, which is modified in place
   * @param before the configuration before the change
   * @param after the configuration after the change
   */
  public static void apply(Element current, Element before, Element after) {
    TreeSet<String> names = new TreeSet<>();
    before.forEachAttribute((name, value) -> names.add(name));
    after.forEachAttribute((name, value) -> names.add(name));
    for (String name : names) {
      String old = before.get(name);
      String changed = after.get(name);
      if (!Objects.equals(old, changed) && Objects.equals(current.get(name), changed)) {
        current.set(name, old);
      }
    }
    for (Element changed : after.children()) {
      Element present = counterpart(current, changed);
      Element old = counterpart(before, changed);
      if (present != null && old == null) {
        present.detach();
      } else if (present != null) {
        apply(present, old, changed);
      }
    }
    for (Element old : before.children()) {
      if (counterpart(after, old) == null && counterpart(current, old) == null) {
        current.insert(position(current, before, old), old.copy());
      }
    }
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
  private static int position(Element current, Element before, Element old) {
    List<Element> siblings = before.children();
    for (int i = siblings.indexOf(old) - 1; i >= 0; i--) {
      Element neighbour = counterpart(current, siblings.get(i));
      if (neighbour != null) {
        return current.children().indexOf(neighbour) + 1;
      }
    }
    return 0;
  }
}
