package io.rulemaker.cib.edit;

import static java.util.stream.Collectors.joining;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies an edit of a configuration to a later version. Two changes are independent unless they
 * change the same value or object, or {@link MergeCheck} finds that they contradict each other.
 */
public final class ConfigurationMerge {
  /** The elements that a change creates when it adds their first child. */
  private static final Set<String> COLLECTIONS =
      Set.of(
          "crm_config",
          "nodes",
          "resources",
          "constraints",
          "rsc_defaults",
          "op_defaults",
          "tags",
          "alerts",
          "acls",
          "fencing-topology",
          "integrations",
          "cluster_property_set",
          "instance_attributes",
          "meta_attributes",
          "utilization");

  /** The other elements whose children can change independently of each other. */
  private static final Set<String> OBJECTS =
      Set.of("configuration", "node", "primitive", "template", "group", "clone", "master", "alert");

  /** Thrown if an edit depends on something that has changed since it was read. */
  public static final class ConflictException extends Exception {
    private static final long serialVersionUID = 1L;

    ConflictException(String reason) {
      super(reason);
    }
  }

  private ConfigurationMerge() {}

  /**
   * Returns the current configuration with the changes from {@code base} to {@code edited}. The
   * arguments are not modified.
   */
  public static Element apply(Element base, Element edited, Element current)
      throws ConflictException {
    Element merged = merge(base, edited, current);
    new MergeCheck(base, edited, current, merged).run();
    return merged;
  }

  private static Element merge(Element base, Element edited, Element current)
      throws ConflictException {
    if (edited.contentEquals(base)) {
      return current.copy();
    } else if (current.contentEquals(base)) {
      return edited.copy();
    }
    // Even equal results conflict: two clients may have incremented the same counter.
    Element merged = base.copyWithoutChildren();
    if (!(COLLECTIONS.contains(base.name()) || OBJECTS.contains(base.name()))
        || !merged.contentEquals(edited.copyWithoutChildren())
        || !merged.contentEquals(current.copyWithoutChildren())) {
      throw changedTwice(base);
    }
    Map<String, Element> before = children(base);
    Map<String, Element> mine = children(edited);
    if (!common(before, mine).equals(common(mine, before))) {
      throw changedTwice(base); // The edit has reordered the children.
    }
    Map<String, Element> kept = mergeExisting(before, mine, children(current));
    withAdditions(kept, before, mine).forEach(merged::add);
    return merged;
  }

  /** Returns the current children, with the edit's changes and deletions. */
  private static Map<String, Element> mergeExisting(
      Map<String, Element> before, Map<String, Element> mine, Map<String, Element> theirs)
      throws ConflictException {
    for (Map.Entry<String, Element> old : before.entrySet()) {
      Element own = mine.get(old.getKey());
      Element other = theirs.get(old.getKey());
      Element survivor = own == null ? other : own;
      if ((own == null || other == null)
          && (survivor == null || !survivor.contentEquals(old.getValue()))) {
        throw changedTwice(old.getValue());
      }
    }
    Map<String, Element> kept = new LinkedHashMap<>();
    for (Map.Entry<String, Element> entry : theirs.entrySet()) {
      Element other = entry.getValue();
      Element old = before.get(entry.getKey());
      Element own = mine.get(entry.getKey());
      if (own == null) {
        if (old == null) {
          kept.put(entry.getKey(), other.copy());
        }
      } else if (old != null) {
        kept.put(entry.getKey(), merge(old, own, other));
      } else if (COLLECTIONS.contains(own.name())) {
        kept.put(entry.getKey(), merge(own.copyWithoutChildren(), own, other));
      } else {
        throw changedTwice(own);
      }
    }
    return kept;
  }

  /** Inserts each new child before the one that follows it in the edit, or else at the end. */
  private static List<Element> withAdditions(
      Map<String, Element> kept, Map<String, Element> before, Map<String, Element> mine) {
    Map<String, List<Element>> predecessors = new HashMap<>();
    List<Element> added = new ArrayList<>();
    mine.forEach(
        (key, child) -> {
          if (kept.containsKey(key)) {
            predecessors.put(key, List.copyOf(added));
            added.clear();
          } else if (!before.containsKey(key)) {
            added.add(child.copy());
          }
        });
    List<Element> children = new ArrayList<>();
    kept.forEach(
        (key, child) -> {
          children.addAll(predecessors.getOrDefault(key, List.of()));
          children.add(child);
        });
    children.addAll(added);
    return children;
  }

  private static List<String> common(Map<String, Element> order, Map<String, Element> other) {
    return order.keySet().stream().filter(other::containsKey).toList();
  }

  private static Map<String, Element> children(Element parent) throws ConflictException {
    Map<String, Element> children = new LinkedHashMap<>();
    for (Element child : parent.children()) {
      if (children.put(child.name() + " " + identity(child), child) != null) {
        throw changedTwice(parent);
      }
    }
    return children;
  }

  /** Ignores the ID of a value or a level, because two clients may choose different ones for it. */
  private static String identity(Element child) {
    String id = child.get("id", child.get("id-ref", ""));
    if (child.is("fencing-level")) {
      return Stream.of("index", "target", "target-pattern", "target-attribute", "target-value")
          .map(name -> child.get(name, ""))
          .collect(joining(" "));
    }
    return child.is("nvpair") ? child.get("name", id) : id;
  }

  private static ConflictException changedTwice(Element element) {
    return new ConflictException("another client has also changed " + element);
  }
}
