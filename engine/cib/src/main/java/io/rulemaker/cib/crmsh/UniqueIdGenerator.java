package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import io.rulemaker.cib.edit.EditException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Generates IDs that are unique within a configuration. */
final class UniqueIdGenerator {
  /**
   * An element's ID is prefixed with its parent's ID, so long IDs would multiply the size of the
   * input.
   */
  private static final int MAX_LENGTH = 500;

  private final Set<String> taken = new HashSet<>();

  /** For each requested ID, the last suffix that was appended to it. */
  private final Map<String, Integer> suffixes = new HashMap<>();

  /**
   * Reserves the IDs that a configuration already uses.
   *
   * @param replaced an element being replaced, whose IDs may be reused; null if there is none
   */
  UniqueIdGenerator(Element configuration, Element replaced) {
    collect(configuration, replaced);
  }

  private void collect(Element element, Element skipped) {
    boolean free = element == skipped;
    if (!free && ConfigurationTree.hasOwnId(element)) {
      taken.add(element.id());
    }
    for (Element child : element.children()) {
      // The members of a replaced group, clone or bundle are kept, so their IDs stay reserved.
      if (!free || ConfigurationTree.isResource(child)) {
        collect(child, skipped);
      }
    }
  }

  /** Like {@link #of}, for an ID that is derived from a name with arbitrary characters. */
  String derived(String parent, String name) throws EditException {
    return of(parent + "-" + ConfigurationTree.asId(name));
  }

  /** Reserves and returns an ID, adding {@code -0}, {@code -1}, … if it is already taken. */
  String of(String wanted) throws EditException {
    if (wanted.length() > MAX_LENGTH) {
      throw new EditException(
          "the derived ID '%s…' exceeds %d characters; use shorter names, or fewer nested rules"
              .formatted(wanted.substring(0, 40), MAX_LENGTH));
    }
    String id = wanted;
    while (!taken.add(id)) {
      id = wanted + "-" + suffixes.merge(wanted, 0, (last, first) -> last + 1);
    }
    return id;
  }
}
