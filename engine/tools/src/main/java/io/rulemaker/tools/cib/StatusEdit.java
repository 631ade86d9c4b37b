package io.rulemaker.tools.cib;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event.AttributeChanged;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts an edit of the status section to changes of transient node attributes. */
final class StatusEdit {
  private record Key(String node, String name) {}

  private StatusEdit() {}

  /**
   * Returns the attribute changes that turn the status of one CIB into that of another, or empty if
   * the two differ in anything else. A removed attribute has a null value.
   */
  static Optional<List<AttributeChanged>> attributeChanges(Element before, Element after) {
    Element oldStatus = before.getOrCreateChild("status").copy();
    Element newStatus = after.getOrCreateChild("status").copy();
    Map<Key, String> oldValues = extractAttributes(oldStatus);
    Map<Key, String> newValues = extractAttributes(newStatus);
    if (!oldStatus.contentEquals(newStatus)) {
      return Optional.empty();
    }
    oldValues.keySet().stream()
        .filter(key -> !newValues.containsKey(key))
        .forEach(key -> newValues.put(key, null));
    List<AttributeChanged> changes = new ArrayList<>();
    newValues.forEach(
        (key, value) -> {
          if (value == null || !value.equals(oldValues.get(key))) {
            changes.add(new AttributeChanged(key.node, key.name, value));
          }
        });
    return Optional.of(changes);
  }

  /** Removes the unconditional attributes, and the sets that held only them, from a status. */
  private static Map<Key, String> extractAttributes(Element status) {
    Map<Key, String> values = new LinkedHashMap<>();
    for (Element state : status.children("node_state")) {
      for (Element set : state.grandchildren("transient_attributes", "instance_attributes")) {
        if (set.children().stream().allMatch(pair -> pair.is("nvpair") && pair.has("name"))) {
          for (Element pair : set.children()) {
            Key key = new Key(state.get("uname", state.id()), pair.get("name"));
            values.putIfAbsent(key, pair.get("value", ""));
          }
          set.detach();
        }
      }
      state.removeChildren(child -> child.is("transient_attributes") && child.children().isEmpty());
    }
    return values;
  }
}
