package io.rulemaker.admin.recipe;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.MissingSoftware;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import io.rulemaker.membership.Command.FindMissing;
import io.rulemaker.membership.Reply;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Applies a recipe. It first reports all that would fail, each problem with its parameter: a name
 * that is taken, and the agents and programs that a connected member lacks.
 *
 * @param values the values of all parameters, as returned by {@link Recipe#values}
 */
@NullMarked
public record RecipeChange(Recipe recipe, Map<String, String> values) implements Change {
  /** The key of the problems that no parameter causes. */
  private static final String NO_PARAMETER = "";

  /** Replaces a name that is taken, so that the rest of the recipe can still be checked. */
  private static final String FREE_NAME = "rulemaker-recipe-check";

  @Override
  public void run(ChangeContext context) throws EditException {
    context.edit(
        (edit, state) -> {
          Element cib = Objects.requireNonNull(state.cib());
          check(context, cib, state);
          load(edit, cib, values);
          return "Configured " + values.get(Recipe.NAME);
        });
  }

  private Element load(ConfigurationEdit edit, Element cib, Map<String, String> given)
      throws EditException {
    new CrmshLoader(edit.result(), false).load(recipe.configuration(given, Cibs.nodeNames(cib)));
    return edit.result();
  }

  private void check(ChangeContext context, Element cib, Reply.State state) throws EditException {
    Map<String, String> problems = new LinkedHashMap<>();
    Element result;
    try {
      result = load(new ConfigurationEdit(cib), cib, values);
    } catch (EditException e) {
      if (e.kind() != EditException.Kind.EXISTS) {
        throw e;
      }
      Map<String, String> renamed = new HashMap<>(values);
      renamed.put(Recipe.NAME, FREE_NAME);
      result = load(new ConfigurationEdit(cib), cib, renamed);
      problems.put(
          Recipe.NAME,
          "The name '%s' is already in use. Choose another one."
              .formatted(values.get(Recipe.NAME)));
    }
    boolean taken = !problems.isEmpty();
    if (context.connection().isOnThisMachine() && !context.connection().isOffline()) {
      Map<String, String> missing =
          missing(context, state, MissingSoftware.agentsAdded(Cibs.configuration(cib), result));
      if (context.options().force()) {
        missing.values().forEach(problem -> context.warn("warning: " + problem));
      } else {
        problems.putAll(missing);
      }
    }
    if (!problems.isEmpty()) {
      String message = "Nothing was changed. " + String.join(" ", problems.values());
      throw (taken
              ? ALREADY_EXISTS.exception(message)
              : INVALID_CONFIGURATION.exception(message + " Use --force to continue anyway."))
          .causedBy(problems);
    }
  }

  /** Returns a message for each parameter whose agent or program a member lacks. */
  private Map<String, String> missing(
      ChangeContext context, Reply.State state, List<String> agents) {
    Map<String, String> files = new LinkedHashMap<>();
    recipe
        .parameters()
        .forEach(
            (name, parameter) -> {
              String value = values.getOrDefault(name, "");
              if (parameter.kind() == ParameterType.INSTALLED && !value.isEmpty()) {
                files.put(name, value);
              }
            });
    List<String> paths = List.copyOf(files.values());
    Map<String, Reply.Missing> members =
        new TreeMap<>(
            MissingSoftware.onOtherMembers(
                context.connection(), state, agents, paths, context::warn));
    members.put(
        state.node(), MissingSoftware.onThisMachine(new FindMissing(state.node(), agents, paths)));
    Map<String, String> problems = new LinkedHashMap<>();
    for (String agent : agents) {
      problem("The agent", agent, members, Reply.Missing::agents)
          .ifPresent(
              text ->
                  problems.merge(
                      parameterWith(agent), text, (first, second) -> first + " " + second));
    }
    files.forEach(
        (name, file) ->
            problem("The file", file, members, Reply.Missing::files)
                .ifPresent(text -> problems.put(name, text)));
    return problems;
  }

  private static Optional<String> problem(
      String kind,
      String name,
      Map<String, Reply.Missing> members,
      Function<Reply.Missing, List<String>> missing) {
    return members.entrySet().stream()
        .filter(member -> missing.apply(member.getValue()).contains(name))
        .map(Map.Entry::getKey)
        .reduce((first, second) -> first + ", " + second)
        .map(
            nodes ->
                "%s '%s' is not installed on %s. Install it on every node."
                    .formatted(kind, name, nodes));
  }

  private String parameterWith(String agent) {
    return values.entrySet().stream()
        .filter(each -> each.getValue().equals(agent))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(NO_PARAMETER);
  }
}
