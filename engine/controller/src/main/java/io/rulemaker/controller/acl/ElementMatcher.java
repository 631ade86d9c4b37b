package io.rulemaker.controller.acl;

import io.rulemaker.cib.Element;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Finds the counterparts of elements in another version of their document: those with the same tag
 * and ID or, for elements without an ID, the same position among such siblings. Valid only while
 * neither document changes.
 */
final class ElementMatcher {
  private final Map<Element, Map<String, Element>> children = new IdentityHashMap<>();

  /** The positions that identify elements without an id among their siblings. */
  private final Map<Element, String> places = new IdentityHashMap<>();

  /** Returns the counterpart of an element among the children of another one; null if none. */
  Element match(Element child, Element among) {
    return of(among).get(key(child));
  }

  /** Returns the counterpart of an element in another document; null if there is none. */
  Element counterpart(Element element, Element root) {
    if (element.parent() == null) {
      return root;
    }
    Element above = counterpart(element.parent(), root);
    return above == null ? null : match(element, above);
  }

  private String key(Element child) {
    if (child.id() != null) {
      return child.name() + " " + child.id();
    }
    if (!places.containsKey(child)) {
      of(child.parent());
    }
    return places.get(child);
  }

  private Map<String, Element> of(Element parent) {
    return children.computeIfAbsent(parent, this::read);
  }

  private Map<String, Element> read(Element parent) {
    Map<String, Element> found = new HashMap<>();
    Map<String, Integer> without = new HashMap<>();
    for (Element child : parent.children()) {
      if (child.id() == null) {
        places.put(child, child.name() + "/" + without.merge(child.name(), 1, Integer::sum));
      }
      found.putIfAbsent(key(child), child);
    }
    return found;
  }
}
