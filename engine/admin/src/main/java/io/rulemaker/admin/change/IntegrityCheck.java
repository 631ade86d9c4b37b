package io.rulemaker.admin.change;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.common.CibSchema;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Derived;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.OptionAliases;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Rejects configurations of which only a part could be stored or take effect. It applies to every
 * change, including forced ones and those of the low-level tools.
 */
public final class IntegrityCheck {
  private static final Derived<List<String>> UNSTORABLE =
      Derived.fromEntries(IntegrityCheck::unstorable, all -> all.flatMap(List::stream).toList());

  private IntegrityCheck() {}

  /**
   * Throws an {@code AdminException} if a change introduces a character that XML cannot hold or a
   * duplicate ID, or gives the two names of an option different values. Existing ambiguities do not
   * block a change.
   *
   * @param cib supplies the current CIB; called only if the new configuration is ambiguous
   */
  public static void require(Supplier<Element> cib, Element configuration) {
    List<String> unstorable = UNSTORABLE.of(configuration);
    if (!unstorable.isEmpty()) {
      throw INVALID_CONFIGURATION.exception(
          "Validation failed, nothing was changed: %s. Remove it.", unstorable.get(0));
    }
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

  private static List<String> unstorable(Element entry) {
    List<String> found = new ArrayList<>();
    for (Element element : entry.findAll(any -> true)) {
      element.forEachAttribute(
          (name, value) ->
              value
                  .chars()
                  .filter(c -> !CibWriter.canWrite((char) c))
                  .mapToObj(
                      c ->
                          "the %s of <%s> '%s' has the character U+%04X, which cannot be stored"
                              .formatted(name, element.name(), element.get("id", ""), c))
                  .forEach(found::add));
    }
    return List.copyOf(found);
  }
}
