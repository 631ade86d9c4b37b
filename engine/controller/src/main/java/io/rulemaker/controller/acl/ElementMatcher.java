package io.rulemaker.controller.acl;

import static java.util.Objects.requireNonNull;

import io.rulemaker.cib.Element;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the counterpart of an element in another version of its document. Elements match by tag and
 * ID, or by tag and position if they have no ID. Valid only while neither document changes.
 */
final class ElementMatcher {
  private final Map<Element, Map<String, Element>> children = new IdentityHashMap<>();

  /** For each element without an ID, its tag and its position among siblings with that tag. */
  private final Map<Element, String> positions = new IdentityHashMap<>();

  /** Returns the child of {@code among} that corresponds to {@code child}, or null. */
  @Nullable Element match(Element child, Element among) {
    return of(among).get(key(child));
  }

  /**
   * Returns the children of {@code among} that correspond to those of {@code parent}, in the order
   * of {@code parent}.
   */
  List<Element> matchChildren(Element parent, Element among) {
    return parent.children().stream()
        .map(child -> match(child, among))
        .filter(Objects::nonNull)
        .toList();
  }

  /** Returns the counterpart of an element in another document; null if there is none. */
  @Nullable Element counterpart(Element element, Element root) {
    if (element.parent() == null) {
      return root;
    }
    Element parent = counterpart(element.parent(), root);
    return parent == null ? null : match(element, parent);
  }

  private String key(Element child) {
    if (child.id() != null) {
      return child.name() + " " + child.id();
    }
    if (!positions.containsKey(child)) {
      of(child.parent());
    }
    return requireNonNull(positions.get(child));
  }

  private Map<String, Element> of(Element parent) {
    return children.computeIfAbsent(parent, this::read);
  }

  private Map<String, Element> read(Element parent) {
    Map<String, Element> found = new HashMap<>();
    Map<String, Integer> counts = new HashMap<>();
    for (Element child : parent.children()) {
      if (child.id() == null) {
        positions.put(child, child.name() + "/" + counts.merge(child.name(), 1, Integer::sum));
      }
      found.putIfAbsent(key(child), child);
    }
    return found;
  }
}
