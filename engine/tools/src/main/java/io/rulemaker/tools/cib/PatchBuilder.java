package io.rulemaker.tools.cib;

import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.CibXml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the patch ({@code <diff format="2">}) between two documents. Deletions come first. The
 * position of a created or moved element is its index in the target.
 */
final class PatchBuilder {
  static final List<String> VERSION = List.of("admin_epoch", "epoch", "num_updates");

  private final Map<Element, Element> deletions = new IdentityHashMap<>();
  private final List<Element> changes = new ArrayList<>();
  private final boolean attributeOrderMatters;

  private PatchBuilder(boolean attributeOrderMatters) {
    this.attributeOrderMatters = attributeOrderMatters;
  }

  /** Returns the patch from the source to the target, or empty if they are equal. */
  static Optional<Element> between(Element source, Element target, boolean attributeOrderMatters) {
    PatchBuilder builder = new PatchBuilder(attributeOrderMatters);
    builder.compare(source, target);
    if (builder.deletions.isEmpty() && builder.changes.isEmpty()) {
      return Optional.empty();
    }
    Element patch = new Element("diff").set("format", "2");
    Element version = patch.add(new Element("version"));
    Element from = version.add(new Element("source"));
    Element to = version.add(new Element("target"));
    for (String field : VERSION) {
      from.set(field, source.get(field, "1"));
      to.set(field, target.get(field, from.get(field)));
    }
    source
        .findAll(builder.deletions::containsKey)
        .forEach(deleted -> patch.add(builder.deletions.get(deleted)));
    builder.changes.forEach(patch::add);
    return Optional.of(patch);
  }

  private void compare(Element source, Element target) {
    compareAttributes(source, target);
    Map<Element, Element> originals = matchChildren(source, target);
    List<Element> before = new ArrayList<>(source.children());
    before.retainAll(new HashSet<>(originals.values()));
    List<Element> after = new ArrayList<>(target.children());
    after.retainAll(originals.keySet());
    int position = 0;
    for (Element child : target.children()) {
      Element original = originals.get(child);
      if (original == null) {
        Element creation = change("create", target).set("position", Integer.toString(position));
        creation.add(child.copy());
        changes.add(creation);
      } else {
        compare(original, child);
        if (hasMoved(original, before, child, after)) {
          changes.add(change("move", child).set("position", Integer.toString(position)));
        }
      }
      position++;
    }
  }

  /** Matches each child to its original, if any, and records the children that were deleted. */
  private Map<Element, Element> matchChildren(Element source, Element target) {
    Map<Element, Element> originals = new IdentityHashMap<>();
    List<Element> unmatched = new ArrayList<>(target.children());
    int position = 0;
    for (Element child : source.children()) {
      Element match =
          unmatched.stream()
              .filter(other -> CibXml.correspond(child, other))
              .findFirst()
              .orElse(null);
      if (match == null) {
        deletions.put(
            child,
            change("delete", child)
                .set("position", child.isComment() ? Integer.toString(position) : null));
      } else {
        unmatched.remove(match);
        originals.put(match, child);
        position++;
      }
    }
    return originals;
  }

  /**
   * Compares the old and new position of an item. A moved item is excluded from later comparisons,
   * so that the remaining items do not appear to have moved.
   */
  private static <T> boolean hasMoved(T original, List<T> before, T item, List<T> after) {
    int from = before.indexOf(original);
    int to = after.indexOf(item);
    if (from > to) {
      before.remove(from);
    } else if (from < to) {
      after.remove(to);
    }
    return from != to;
  }

  private void compareAttributes(Element source, Element target) {
    List<String> before = names(source);
    List<String> after = names(target);
    Set<String> changed = new HashSet<>(after);
    for (String name : names(source)) {
      if (source.get(name).equals(target.get(name))
          && !(attributeOrderMatters && hasMoved(name, before, name, after))) {
        changed.remove(name);
      }
    }
    Element list = new Element("change-list");
    names(target).stream()
        .filter(changed::contains)
        .forEach(name -> attribute(list, name, "set").set("value", target.get(name)));
    names(source).stream()
        .filter(name -> !target.has(name))
        .forEach(name -> attribute(list, name, "unset"));
    if (!list.children().isEmpty()) {
      Element modification = change("modify", target);
      modification.add(list);
      modification.add(new Element("change-result")).add(target.copyWithoutChildren());
      changes.add(modification);
    }
  }

  private static List<String> names(Element element) {
    List<String> names = new ArrayList<>();
    element.forEachAttribute((name, value) -> names.add(name));
    return names;
  }

  private static Element attribute(Element list, String name, String operation) {
    return list.add(new Element("change-attr")).set("name", name).set("operation", operation);
  }

  private static Element change(String operation, Element element) {
    return new Element("change").set("operation", operation).set("path", CibXml.path(element));
  }
}
