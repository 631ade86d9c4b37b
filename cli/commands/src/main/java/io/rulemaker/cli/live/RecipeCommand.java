package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.ConfigurationChanges;
import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeOptions;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.recipe.Recipe;
import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.console.Output;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, shows and applies recipes: configuration templates for common applications. */
@Command(
    name = "recipe",
    description = "Configure a common application, such as a web server, from a template (recipe).")
public final class RecipeCommand extends ClusterChangeCommand {

  private static void summarize(Output output, String name, Recipe recipe) {
    List<String> needed =
        recipe.parameters().entrySet().stream()
            .filter(each -> each.getValue().required())
            .map(each -> each.getKey() + "=…")
            .toList();
    output.console.line("%-20s%s".formatted(name, recipe.title()));
    output.console.line("%-20s%s".formatted("", String.join(" ", needed)));
  }

  @Command(
      name = "show",
      aliases = "list",
      description =
          "List the recipes and their required parameters. Given a RECIPE, show its parameters,"
              + " defaults and configuration instead.")
  void show(
      @Mixin Output output,
      @Parameters(
              arity = "0..1",
              paramLabel = "RECIPE",
              description = "Recipe name, or path to a .yml recipe file.")
          String name) {
    if (name == null) {
      Map<String, Recipe> all = new LinkedHashMap<>();
      Recipe.NAMES.forEach(each -> all.put(each, Recipe.read(each)));
      output.show(all, () -> all.forEach((each, recipe) -> summarize(output, each, recipe)));
    } else {
      Recipe recipe = Recipe.read(name);
      output.show(recipe, () -> print(output.console, recipe));
    }
  }

  private static void print(Console console, Recipe recipe) {
    console.line(recipe.title());
    if (recipe.prepare() != null) {
      console.line("Requires " + recipe.prepare());
    }
    console.line("");
    console.line("Parameters (*: required, []: default):");
    for (Map.Entry<String, Recipe.Parameter> entry : recipe.parameters().entrySet()) {
      Recipe.Parameter parameter = entry.getValue();
      String marker = parameter.required() ? "*" : " [" + parameter.value() + "]";
      console.line("  " + entry.getKey() + marker + ": " + parameter.about());
    }
    console.line("");
    console.line(recipe.configuration().stripTrailing());
  }

  @Command(
      name = "apply",
      description =
          "Apply a recipe. Shows the generated configuration and what the cluster would do, then"
              + " asks for confirmation. To change the created resources later, use 'configure"
              + " edit' or 'configure delete'.")
  static void apply(
      @Mixin ChangeSession session,
      @Option(
              names = {"-y", "--yes"},
              description = "Apply without asking for confirmation.")
          boolean yes,
      @Parameters(
              index = "0",
              paramLabel = "RECIPE",
              description = "Recipe name, or path to a .yml recipe file.")
          String name,
      @Parameters(
              index = "1..*",
              paramLabel = "NAME=VALUE",
              description = "Values for the parameters that 'recipe show' lists.")
          List<String> given) {
    Recipe recipe = Recipe.read(name);
    Map<String, String> values = Arguments.parse(given);
    values.replaceAll((key, value) -> Objects.requireNonNullElse(value, ""));
    Change change;
    try {
      change = ConfigurationChanges.applyRecipe(recipe, values);
    } catch (AdminException e) {
      throw INVALID_ARGUMENT.exception(
          e, e.getMessage() + " (see 'rulemaker recipe show " + name + "')");
    }
    List<String> nodes = Cibs.nodeNames(session.admin().state().cib());
    session.output.progress(
        recipe.configuration(recipe.shown(recipe.values(values)), nodes).stripTrailing() + "\n");
    ChangeOptions options = session.options();
    if (!yes && !options.dryRun()) {
      session.applyAfterConfirmation(change, options, "Apply the recipe?");
    } else {
      session.apply(change);
    }
  }
}
