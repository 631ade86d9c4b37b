package io.rulemaker.admin.recipe;

import static io.rulemaker.admin.common.AdminException.Kind.ALREADY_EXISTS;
import static io.rulemaker.admin.common.AdminException.Kind.INVALID_CONFIGURATION;

import io.rulemaker.admin.agent.InstalledAgents;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.crmsh.CrmshLoader;
import io.rulemaker.cib.edit.AgentUse;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.edit.EditException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Applies a recipe. It first reports all that would fail, each problem with its parameter: a name
 * that is taken, and the agents and programs that the contacted member lacks.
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
          check(context, cib, state.node());
          load(edit, cib, values);
          return "Configured " + values.get(Recipe.NAME);
        });
  }

  private Element load(ConfigurationEdit edit, Element cib, Map<String, String> given)
      throws EditException {
    new CrmshLoader(edit.result(), false).load(recipe.configuration(given, Cibs.nodeNames(cib)));
    return edit.result();
  }

  private void check(ChangeContext context, Element cib, String node) throws EditException {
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
      Map<String, String> missing = missing(added(Cibs.configuration(cib), result), node);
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

  private static List<AgentUse> added(Element before, Element after) {
    Set<AgentUse> existing = new HashSet<>(AgentUse.of(before));
    return AgentUse.of(after).stream().filter(use -> !existing.contains(use)).toList();
  }

  /** Returns a message for each parameter whose agent or program this machine lacks. */
  private Map<String, String> missing(List<AgentUse> uses, String node) {
    String message = "%s '%s' is not installed on %s. Install it on every node.";
    Map<String, String> problems = new LinkedHashMap<>();
    try (InstalledAgents installed = InstalledAgents.standard()) {
      uses.stream()
          .map(AgentUse::agent)
          .distinct()
          .filter(agent -> !agent.isRemoteConnection() && installed.lacksAgentOrUnit(agent))
          .forEach(
              agent ->
                  problems.merge(
                      parameterWith(agent.toString()),
                      message.formatted("The agent", agent, node),
                      (first, second) -> first + " " + second));
      recipe
          .parameters()
          .forEach(
              (name, parameter) -> {
                String value = values.getOrDefault(name, "");
                if (parameter.kind() == ParameterType.INSTALLED
                    && !value.isEmpty()
                    && installed.lacksFile(Path.of(value))) {
                  problems.put(name, message.formatted("The file", value, node));
                }
              });
    }
    return problems;
  }

  private String parameterWith(String agent) {
    return values.entrySet().stream()
        .filter(each -> each.getValue().equals(agent))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(NO_PARAMETER);
  }
}
