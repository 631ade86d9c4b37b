package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import java.util.HashSet;
import java.util.Set;

/** Generates IDs that are unique within a configuration. */
final class UniqueIdGenerator {
  private final Set<String> taken = new HashSet<>();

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

  /** Reserves and returns an ID, adding {@code -0}, {@code -1}, … if it is already taken. */
  String of(String wanted) {
    String id = wanted;
    for (int n = 0; !taken.add(id); n++) {
      id = wanted + "-" + n;
    }
    return id;
  }
}
