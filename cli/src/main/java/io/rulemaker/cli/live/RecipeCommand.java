package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.cli.recipe.Recipe;
import io.rulemaker.cli.recipe.RecipeException;
import io.rulemaker.engine.crmsh.CrmshLoader;
import io.rulemaker.engine.member.Reply;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** Lists, shows and applies recipes: configuration templates for common applications. */
@Command(
    name = "recipe",
    scope = ScopeType.INHERIT,
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Configure a common application from a recipe and a few values.",
    exitCodeList = {
      LiveExitCodes.DONE,
      LiveExitCodes.CONDITION_NOT_MET,
      "64:no such recipe, or a value that is missing, unknown or wrong",
      LiveExitCodes.TEMPORARY,
      LiveExitCodes.DENIED,
      LiveExitCodes.CONFIGURATION,
      LiveExitCodes.NOT_CONNECTED,
      LiveExitCodes.NO_QUORUM,
      "107:not confirmed; --yes confirms it",
      LiveExitCodes.EXISTS,
      LiveExitCodes.TIMEOUT
    })
public final class RecipeCommand {
  private final Console console;

  public RecipeCommand(Console console) {
    this.console = console;
  }

  @Command(name = "list", description = "List the recipes and their required parameters.")
  void list() throws CommandFailure {
    for (String name : Recipe.NAMES) {
      Recipe recipe = Recipe.read(name);
      List<String> needed =
          recipe.parameters().entrySet().stream()
              .filter(each -> each.getValue().required())
              .map(each -> each.getKey() + "=…")
              .toList();
      console.line("%-20s%s".formatted(name, recipe.title()));
      console.line("%-20s%s".formatted("", String.join(" ", needed)));
    }
  }

  @Command(
      name = "show",
      aliases = "info",
      description = "Show a recipe's parameters, defaults and configuration.")
  void show(
      @Parameters(paramLabel = "RECIPE", description = "Recipe name, or a file NAME.yml.")
          String name)
      throws CommandFailure {
    Recipe recipe = Recipe.read(name);
    console.line(recipe.title());
    if (recipe.prepare() != null) {
      console.line("Needs " + recipe.prepare());
    }
    console.line("");
    console.line("Parameters (*: required, []: default):");
    recipe
        .parameters()
        .forEach(
            (key, parameter) ->
                console.line(
                    "  %s%s: %s"
                        .formatted(
                            key,
                            parameter.required() ? "*" : " [" + parameter.value() + "]",
                            parameter.about())));
    console.line("");
    console.line(recipe.configuration().stripTrailing());
  }

  @Command(
      name = "apply",
      description = {
        "Apply a recipe. Shows the generated configuration and what the cluster would"
            + " do, then asks for confirmation. Afterwards, change the result like any other"
            + " configuration: 'configure edit', 'configure delete'."
      })
  static int apply(
      @Mixin ChangeSession session,
      @Option(
              names = {"-y", "--yes"},
              description = "Apply without asking for confirmation.")
          boolean yes,
      @Parameters(
              index = "0",
              paramLabel = "RECIPE",
              description = "Recipe name as shown by 'recipe list', or a file NAME.yml.")
          String name,
      @Parameters(index = "1..*", paramLabel = "NAME=VALUE") List<String> given)
      throws CommandFailure {
    Recipe recipe = Recipe.read(name);
    Map<String, String> values;
    try {
      values = recipe.values(assignments(given));
    } catch (RecipeException e) {
      throw new CommandFailure(
          ExitCodes.USAGE,
          "recipe [" + name + "]: " + e.getMessage() + "; see 'rulemaker recipe show " + name + "'",
          e);
    }
    session.line(
        recipe.configuration(recipe.shown(values), nodes(session.state())).stripTrailing());
    session.line("");
    return new ConfigurationUpdate(session, session.options, yes ? null : "Do it?")
        .make(
            (edit, state) -> {
              new CrmshLoader(edit.result(), false)
                  .load(recipe.configuration(values, nodes(state)));
              return "configured " + values.get(Recipe.NAME);
            });
  }

  private static Map<String, String> assignments(List<String> words) throws CommandFailure {
    Map<String, String> values = new LinkedHashMap<>();
    for (String word : words == null ? List.<String>of() : words) {
      int equals = word.indexOf('=');
      if (equals < 1) {
        throw new CommandFailure(ExitCodes.USAGE, "[" + word + "] has to be NAME=VALUE");
      }
      values.put(word.substring(0, equals), word.substring(equals + 1));
    }
    return values;
  }

  private static List<String> nodes(Reply.State state) {
    return LiveSession.nodes(state.cib()).stream()
        .map(node -> node.get("uname", node.id()))
        .toList();
  }
}
