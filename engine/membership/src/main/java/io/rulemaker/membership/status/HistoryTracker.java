package io.rulemaker.membership.status;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the resource histories of one node that differ from the published ones. An operation result
 * changes or appends one history, so the others are recognized by their identity and revision
 * instead of their content.
 */
final class HistoryTracker {
  private List<Element> compared = List.of();
  private int[] revisions = {};

  /** Copies of the new and changed histories, and the IDs of the removed ones. */
  record Changes(List<Element> changed, List<String> removed) {
    boolean isEmpty() {
      return changed.isEmpty() && removed.isEmpty();
    }
  }

  /**
   * Compares the histories with the published ones.
   *
   * @param published the histories by ID, which must include the changes of all earlier calls
   */
  Changes compare(List<Element> histories, Map<String, Element> published) {
    List<Element> touched = touched(histories, published);
    compared = histories;
    revisions = histories.stream().mapToInt(Element::revision).toArray();
    if (touched != null) {
      return new Changes(changed(touched, published), List.of());
    }
    Map<String, Element> byId = new LinkedHashMap<>();
    histories.forEach(history -> byId.put(history.id(), history));
    return new Changes(
        changed(byId.values(), published),
        published.keySet().stream().filter(id -> !byId.containsKey(id)).toList());
  }

  /**
   * Returns the histories that were modified or appended since the last call; null if a history may
   * have been removed or replaced. The ID of a history never changes.
   */
  private @Nullable List<Element> touched(List<Element> histories, Map<String, Element> published) {
    if (histories.size() < compared.size() || published.size() != compared.size()) {
      return null;
    }
    List<Element> touched = new ArrayList<>();
    for (int i = 0; i < histories.size(); i++) {
      Element history = histories.get(i);
      boolean appended = i >= compared.size();
      if (!appended && history != compared.get(i)) {
        return null;
      }
      if (appended || history.revision() != revisions[i]) {
        if (published.containsKey(history.id()) == appended) {
          return null;
        }
        touched.add(history);
      }
    }
    return touched;
  }

  private static List<Element> changed(
      Collection<Element> histories, Map<String, Element> published) {
    return histories.stream()
        .filter(history -> !StatusPublisher.same(published.get(history.id()), history))
        .map(Element::copy)
        .toList();
  }
}
