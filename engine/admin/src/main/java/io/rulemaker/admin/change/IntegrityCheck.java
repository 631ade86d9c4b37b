package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OptionAliases;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Rejects ambiguous configurations, of which only a part could take effect. It applies to every
 * change, including forced ones and those of the low-level tools.
 */
public final class IntegrityCheck {
  private IntegrityCheck() {}

  /**
   * Throws an {@code AdminException} if a change introduces a duplicate ID, or gives the two names
   * of an option different values. Existing ambiguities do not block a change.
   *
   * @param cib supplies the current CIB; called only if the new configuration is ambiguous
   */
  public static void require(Supplier<Element> cib, Element configuration) {
    List<String> found = ambiguities(configuration);
    if (!found.isEmpty()) {
      cib.get().children("configuration").forEach(old -> found.removeAll(ambiguities(old)));
    }
    if (!found.isEmpty()) {
      throw INVALID_CONFIGURATION.exception(
          "Validation failed, nothing was changed: %s. Remove one of the two.", found.get(0));
    }
  }

  private static List<String> ambiguities(Element configuration) {
    List<String> found = new ArrayList<>(OptionAliases.conflicts(configuration));
    CibSchema.duplicateIds(configuration)
        .forEach(id -> found.add("id '" + id + "' is already used by another element"));
    return found;
  }
}
