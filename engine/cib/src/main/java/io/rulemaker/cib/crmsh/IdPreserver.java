package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationTree;
import java.util.List;

/** Preserves element IDs when a printed configuration is edited and parsed again. */
public final class IdPreserver {
  private IdPreserver() {}

  /**
   * Restores the previous IDs of unchanged elements, so that an edit affects only what was edited.
   *
   * @param edited the configuration parsed from the edited text; modified in place
   * @param before the configuration that was printed
   */
  public static void restore(Element edited, Element before) {
    ConfigurationTree old = new ConfigurationTree(before);
    for (Element section : edited.children()) {
      for (Element element : List.copyOf(section.children())) {
        Element known = element.id() == null ? null : old.find(element.id());
        if (known != null && SemanticComparison.same(element, known)) {
          element.replaceWith(known.copy());
        }
      }
    }
  }
}
