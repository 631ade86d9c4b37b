package io.rulemaker.cib.edit;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the references that reverting a change leaves without a target. */
@NullMarked
final class BrokenReferences {
  private static final Set<String> REFERS_BY_ID = Set.of("resource_ref", "obj_ref", "role");

  private BrokenReferences() {}

  /**
   * Returns the elements of later changes that conflict with a revert: those that refer to an
   * element that it removes, and the deleted ones to which it restores a reference.
   *
   * @param before the configuration before the change
   * @param current the configuration with the change and all later ones
   * @param reverted the configuration with only the later changes
   */
  static List<String> find(Element before, Element current, Element reverted) {
    Map<String, Element> old = byId(before);
    Map<String, Element> present = byId(current);
    Map<String, Element> remaining = byId(reverted);
    List<String> oldReferences = allTargets(before);
    List<String> presentReferences = allTargets(current);
    List<String> conflicts = new ArrayList<>();
    for (Element element : reverted.findAll(any -> true)) {
      for (String id : targets(element).filter(each -> !remaining.containsKey(each)).toList()) {
        Element deleted = old.get(id);
        if (present.containsKey(id) && !oldReferences.contains(id)) {
          conflicts.add(owner(element).toString());
        } else if (deleted != null && !presentReferences.contains(id)) {
          conflicts.add(deleted.toString());
        }
      }
    }
    return conflicts;
  }

  private static Map<String, Element> byId(Element configuration) {
    Map<String, Element> elements = new HashMap<>();
    configuration
        .findAll(each -> each.has("id") && !REFERS_BY_ID.contains(each.name()))
        .forEach(each -> elements.put(each.get("id", ""), each));
    return elements;
  }

  private static List<String> allTargets(Element configuration) {
    return configuration.findAll(any -> true).stream().flatMap(BrokenReferences::targets).toList();
  }

  /** Returns the IDs to which the attributes of an element refer. */
  private static Stream<String> targets(Element element) {
    if (REFERS_BY_ID.contains(element.name())) {
      return Stream.of(element.get("id", ""));
    }
    if (element.is("fencing-level")) {
      return Stream.of(element.get("devices", "").split(",")).map(String::strip);
    }
    return ConfigurationEdit.REFERENCES.stream()
        .filter(element::has)
        .map(name -> element.get(name, ""));
  }

  /** Returns the outermost element with an ID, such as the constraint around a resource set. */
  private static Element owner(Element element) {
    Element parent = element.parent();
    return parent != null && parent.has("id") ? owner(parent) : element;
  }
}
