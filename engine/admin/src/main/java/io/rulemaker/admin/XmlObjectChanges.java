package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.ConfigurationSource;
import io.rulemaker.admin.common.MatchingObjects;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.ConfigurationMerger;
import io.rulemaker.cib.edit.EditException;
import java.util.List;

/**
 * Changes to individual XML objects, with the semantics of {@code cibadmin}. A scope is the name of
 * a section, or null for the whole configuration.
 */
public final class XmlObjectChanges {
  private static final String CIBADMIN = "cibadmin";

  private XmlObjectChanges() {}

  /** Whether an object must be new, must already exist, or may be either. */
  public enum Mode {
    CREATE,
    MODIFY,
    CREATE_OR_MODIFY
  }

  /** Creates or modifies an object, or all objects in a section or CIB. */
  public static Change put(ConfigurationSource source, String scope, Mode mode) {
    Element given = source.requireXml(CIBADMIN, INVALID_ARGUMENT);
    return Change.edit(
        (edit, state) -> {
          put(edit, given, scope, mode);
          return (mode == Mode.CREATE ? "Created the objects in " : "Modified the objects in ")
              + source.name();
        });
  }

  private static void put(ConfigurationEdit edit, Element given, String scope, Mode mode)
      throws EditException {
    if (given.is("status")) {
      return; // Skip the status section of a full CIB: it is not configuration.
    }
    if (given.id() == null && !given.is("node")) {
      boolean holdsSections = given.is("cib") || given.is("configuration");
      for (Element child : given.children()) {
        put(edit, child, holdsSections ? scope : given.name(), mode);
      }
      return;
    }
    Element sameName = new Element("node").set("uname", given.get("uname"));
    boolean exists =
        given.is("node")
            ? !MatchingObjects.like(edit.result(), sameName).isEmpty()
            : edit.tree().find(given.id()) != null;
    if (exists && mode == Mode.CREATE) {
      throw ALREADY_EXISTS.exception(
          "%s already exists. Use 'cibadmin --modify' or 'cibadmin --replace'.", given);
    }
    if (exists || mode == Mode.MODIFY) {
      ConfigurationMerger.overlayOnto(edit.result(), given);
      return;
    }
    String section = isWhole(scope) ? CrmshLoader.sectionOf(given.name()) : scope;
    if (section == null) {
      throw INVALID_ARGUMENT.exception(
          "%s is not a top-level object. Include its parent element.", given);
    }
    Element loaded = new Element("configuration");
    loaded.add(new Element(section)).add(given.copy());
    ConfigurationMerger.into(edit.result(), loaded);
  }

  /**
   * Deletes the first element that matches {@code xpath}, or that has the same tag and attributes
   * as {@code sample}. Exactly one of the two must be given.
   *
   * @param all whether to delete every match; this requires the force option
   */
  public static Change delete(String xpath, ConfigurationSource sample, String scope, boolean all) {
    if ((xpath == null) == (sample == null)) {
      throw INVALID_ARGUMENT.exception("Specify either --xpath or the XML to match.");
    }
    return context -> {
      if (all && !context.options().force() && !context.options().dryRun()) {
        throw UNCONFIRMED.exception(
            "This would delete every matching element. Preview it with --dry-run, or confirm with"
                + " --force.");
      }
      Element wanted = sample == null ? null : sample.requireXml(CIBADMIN, INVALID_ARGUMENT);
      if ("status".equals(scope) || wanted != null && wanted.is("node_state")) {
        throw statusIsReadOnly();
      }
      context.edit(
          (edit, state) -> {
            List<Element> found =
                xpath == null ? like(edit, wanted, scope) : MatchingObjects.find(edit, xpath);
            if (found.isEmpty()
                && xpath != null
                && !MatchingObjects.find(state.cib(), xpath).isEmpty()) {
              throw statusIsReadOnly();
            }
            if (found.isEmpty()) {
              context.note("No element matches " + (xpath == null ? wanted : xpath) + ".");
            }
            StringBuilder description = new StringBuilder("Deleted");
            for (Element match : all || found.isEmpty() ? found : found.subList(0, 1)) {
              if (match.is("node")) {
                NodeChanges.rejectMember(state, match.get("uname"));
              }
              description.append(' ').append(match);
              MatchingObjects.delete(edit, match);
            }
            return description.toString();
          });
    };
  }

  private static AdminException statusIsReadOnly() {
    return INVALID_ARGUMENT.exception(
        "The status section is read-only. Use 'rulemaker resource refresh' or 'rulemaker node"
            + " delete NODE'.");
  }

  private static List<Element> like(ConfigurationEdit edit, Element wanted, String scope) {
    Element section = isWhole(scope) ? edit.result() : edit.result().child(scope);
    return section == null ? List.of() : MatchingObjects.like(section, wanted);
  }

  private static boolean isWhole(String scope) {
    return scope == null || scope.equals("configuration");
  }
}
