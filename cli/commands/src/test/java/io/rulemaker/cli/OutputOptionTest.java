package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.CommandFactory;
import io.rulemaker.common.command.ExitCodes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Verifies that every command has the {@code --output-as} option, apart from the listed exceptions.
 */
class OutputOptionTest {
  /** The commands that have no {@code --output-as} option, keyed by the reason. */
  private static final Map<String, List<String>> EXCEPTIONS =
      Map.of(
          "runs a service until it is stopped",
          List.of("node run", "policy lsp", "witness run"),
          "prints a shell script",
          List.of("completion"),
          "runs during installation and prints nothing",
          List.of("warm-up"));

  @Test
  void everyCommandHasTheOutputOption() {
    PrintWriter nowhere = new PrintWriter(new StringWriter());
    CommandFactory factory = new CommandFactory(new Console(nowhere, nowhere), member -> null);
    CommandLine root = new CommandLine(CommandSpec.create().name("rulemaker"), factory);
    CommandRegistry.addTo(root, new String[0], Map.of(), factory);
    Set<String> without = new TreeSet<>();
    collect(root, without);

    Set<String> expected = new TreeSet<>();
    EXCEPTIONS.values().forEach(expected::addAll);
    assertEquals(expected, without);
  }

  @Test
  void witnessRunRejectsJsonOptionWithExplanation() {
    StringWriter errors = new StringWriter();
    PrintWriter writer = new PrintWriter(errors);

    int code = Main.run(new String[] {"witness", "run", "--json"}, new Console(writer, writer));

    assertEquals(ExitCodes.USAGE, code);
    assertTrue(errors.toString().contains("has no result to format"), errors::toString);
  }

  private static void collect(CommandLine command, Set<String> without) {
    CommandSpec spec = command.getCommandSpec();
    if (command.getSubcommands().isEmpty() && spec.findOption("--output-as") == null) {
      without.add(spec.qualifiedName().substring("rulemaker ".length()));
    }
    command.getSubcommands().values().forEach(subcommand -> collect(subcommand, without));
  }
}
