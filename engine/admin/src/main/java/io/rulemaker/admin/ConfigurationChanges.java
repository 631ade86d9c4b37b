package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.common.ActiveNodes;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.admin.recipe.RecipeChange;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.cib.integration.Integration;
import io.rulemaker.membership.ChangePurpose;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.leader.replication.Housekeeping;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * Changes that edit individual configuration objects, or that revert or confirm an earlier change.
 */
public final class ConfigurationChanges {
  private ConfigurationChanges() {}

  /** Sets cluster properties. A null value removes the property. */
  public static Change setProperties(Map<String, String> values) {
    return context ->
        context.edit(
            (edit, state) -> {
              values.forEach(
                  (name, value) ->
                      UpgradeChanges.setProperty(context, edit, state.cib(), name, value));
              return "Updated the cluster properties: " + ValueSet.describe(values);
            });
  }

  /** Applies one crmsh statement, given as its verb and at least one more word (L-40). */
  public static Change define(List<String> statement) {
    if (statement.size() < 2 || !CrmshLoader.VERBS.contains(statement.get(0))) {
      throw INVALID_ARGUMENT.exception(
          "Invalid statement: expected one of %s, followed by its arguments.", CrmshLoader.VERBS);
    }
    return Change.editFromInput(
        (edit, state) -> {
          new CrmshLoader(edit.result(), false, InstalledAgents::providersOf).statement(statement);
          // Viewers can read the change description, so it must not contain parameter values.
          String id = statement.get(1);
          return "Configured " + statement.get(0) + (id.matches("(?U)[\\w.:·-]+") ? " " + id : "");
        });
  }

  /** Adds the configuration of a recipe; parameters without a value get their default. */
  public static Change applyRecipe(Recipe recipe, Map<String, String> given) {
    return new RecipeChange(recipe, recipe.values(given));
  }

  /** Deletes objects or nodes, and the constraints that are left without resources. */
  public static Change delete(List<String> ids) {
    return Change.edit(
        (edit, state) -> {
          for (String id : new LinkedHashSet<>(ids)) {
            if (edit.tree().find(id) == null && edit.tree().findNode(id) != null) {
              NodeChanges.delete(edit, state, id, false);
            } else {
              edit.delete(id);
            }
          }
          return "Deleted " + String.join(", ", ids);
        });
  }

  /**
   * Changes an ID and all references to it. Renaming a running resource requires the force option.
   */
  public static Change rename(String id, String newId) {
    return context ->
        context.edit(
            (edit, state) -> {
              Resource resource = Cibs.observe(state.cib()).named(id);
              if (resource != null
                  && !ActiveNodes.of(resource).isEmpty()
                  && !context.options().force()) {
                throw INVALID_ARGUMENT.exception(
                    "Cannot rename '%1$s' while it is running. Run 'rulemaker resource stop %1$s"
                        + " --wait' first.",
                    id);
              }
              edit.rename(id, newId);
              return "Renamed " + id + " to " + newId;
            });
  }

  /**
   * Restores a configuration version or, if the version is null, reverts the last change that an
   * operator made. Both keep the entries that the cluster maintains.
   */
  public static Change undo(String version) {
    return version == null
        ? context -> revert(context, OperatorChange.last(context.connection()))
        : restore(version);
  }

  /** Like {@link #undo(String)}, or reverts only the change that created a version. */
  public static Change undo(String version, String change) {
    if (version != null && change != null) {
      throw INVALID_ARGUMENT.exception(
          "Specify either a version to restore or a change to revert, not both.");
    }
    return change == null
        ? undo(version)
        : context -> revert(context, OperatorChange.creating(change, context.connection()));
  }

  private static void revert(ChangeContext context, OperatorChange last) throws EditException {
    // Omit the reason of an earlier undo, so that descriptions do not grow with each undo.
    boolean wasUndo = last.purpose().kind() == ChangePurpose.Kind.UNDO;
    String what = wasUndo ? "Reverted version " + last.purpose().subject() : last.what();
    context.purpose(ChangePurpose.Kind.UNDO, last.after());
    DocumentChanges.replaceWith(
            "Reverted version %s (%s)".formatted(last.after(), what),
            state -> last.revertedIn(state.cib(), context.connection()))
        .run(context);
  }

  private static Change restore(String version) {
    return context -> {
      Element stored = HistoryQueries.configuration(context.connection(), version);
      long changes =
          HistoryQueries.stored(context.connection()).stream()
              .takeWhile(each -> !each.version().equals(version))
              .count();
      String description =
          "Restored configuration version "
              + version
              + (changes > 1 ? ", reverting " + changes + " changes" : "");
      DocumentChanges.replaceWith(
              description,
              state -> {
                Element current = Cibs.configuration(state.cib());
                Element restored = stored.copy();
                Housekeeping.keep(current, restored);
                ConfiguredPolicies.dropOmitted(current, restored);
                return restored;
              })
          .run(context);
    };
  }

  /**
   * Confirms a change that would otherwise be reverted automatically when its undo delay expires.
   */
  public static Change confirm() {
    return context -> context.submit(new Command.ConfirmChange(), "Confirmed the change");
  }

  /** Adds an integration, or replaces the one with the same ID. */
  public static Change addIntegration(
      String id, String kind, boolean receives, Map<String, String> parameters) {
    Integration.Kind type =
        Integration.Kind.of(kind)
            .orElseThrow(
                () ->
                    INVALID_ARGUMENT.exception(
                        "Invalid integration kind '%s': expected one of %s.",
                        kind, Integration.Kind.texts()));
    Integration integration = new Integration(id, type, receives, parameters);
    if (integration.problem().isPresent()) {
      throw INVALID_ARGUMENT.exception(integration.problem().get());
    }
    return Change.edit(
        (edit, state) -> {
          integration.putInto(edit.result());
          return "Configured integration " + id;
        });
  }
}
