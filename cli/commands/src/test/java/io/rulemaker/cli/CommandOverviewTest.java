package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.CommandFactory;
import io.rulemaker.common.command.ExitCodes;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Tests the help texts. */
class CommandOverviewTest {

  @Command
  static final class DeveloperCommand {}

  @Test
  void helpFitsOneScreenIncludingDeveloperCommands() {
    String help = run(Map.of("bench", DeveloperCommand.class), "--help");

    assertTrue(help.contains("Test and benchmark Rulemaker: bench\n"), help);
    assertTrue(help.lines().count() <= 30, help);
    assertEquals(List.of(), help.lines().filter(line -> line.length() > 80).toList());
  }

  @Test
  void listsEveryVisibleCommandOnce() {
    Console console = console(new StringWriter());
    CommandLine root = new CommandLine(CommandLine.Model.CommandSpec.create());
    CommandRegistry.addTo(root, new String[0], Map.of(), new CommandFactory(console, null));
    List<String> visible =
        root.getSubcommands().values().stream()
            .filter(command -> !command.getCommandSpec().usageMessage().hidden())
            .map(CommandLine::getCommandName)
            .distinct()
            .sorted()
            .toList();

    List<String> listed =
        run(Map.of(), "--help")
            .lines()
            .filter(line -> line.startsWith("  "))
            .flatMap(line -> Stream.of(line.strip().split("  ")[0].split(", ")))
            .sorted()
            .toList();

    assertEquals(visible, listed);
  }

  @Test
  void keepsGeneratedHelpOfSubcommands() {
    String help = run(Map.of(), "cluster", "--help");

    assertTrue(help.startsWith("Usage: rulemaker cluster"), help);
    assertFalse(help.contains("Monitor the cluster:"), help);
  }

  @Test
  void describesEveryVisibleCommandAndArgument() {
    assertDescribed(Main.allCommands(console(new StringWriter())).getCommandSpec());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          node fence n1 --action=off | 'rulemaker node fence': did you mean 'rulemaker fence'?
          configure property a=b     | did you mean 'rulemaker property'?
          policy undo                | did you mean 'rulemaker configure undo'?
          attribute a=b              | did you mean 'rulemaker node attribute'?
          incident lsit              | 'rulemaker incident lsit': expected one of export, list, show
          resource create vip        | use 'rulemaker configure primitive ID AGENT'
          resource show vip          | use 'rulemaker configure show ID'
          node drain n1              | use 'rulemaker node standby NODE'
          policy delete site.drl     | use 'rulemaker policy remove NAME'
          resource switchover db     | use 'rulemaker resource move --promoted ID NODE'
          ticket show                | expected one of activate, grant, list, revoke, standby
          """)
  void suggestsAlternativesToUnknownCommand(String command, String message) {
    StringWriter out = new StringWriter();

    assertEquals(ExitCodes.USAGE, Main.run(command.split(" "), console(out)));
    assertTrue(out.toString().contains(message), out::toString);
  }

  @ParameterizedTest
  @CsvSource({"help, --help", "help node standby, node standby --help", "version, --version"})
  void helpAndVersionAlsoWorkAsCommands(String command, String equivalent) {
    StringWriter out = new StringWriter();
    StringWriter expected = new StringWriter();
    Main.run(equivalent.split(" "), console(expected));

    assertEquals(ExitCodes.OK, Main.run(command.split(" "), console(out)));
    assertEquals(expected.toString(), out.toString());
  }

  private static void assertDescribed(CommandLine.Model.CommandSpec command) {
    String name = command.qualifiedName();
    assertNotNull(command.findOption("--help"), name);
    command.args().stream()
        .filter(argument -> !argument.hidden())
        .forEach(argument -> assertTrue(argument.description().length > 0, name + " " + argument));
    for (CommandLine subcommand : command.subcommands().values()) {
      var help = subcommand.getCommandSpec().usageMessage();
      // A command without a description would inherit its parent's description.
      assertNotEquals(
          List.of(command.usageMessage().description()), List.of(help.description()), name);
      if (!help.hidden()) {
        assertDescribed(subcommand.getCommandSpec());
      }
    }
  }

  private static String run(Map<String, Class<?>> developerCommands, String... args) {
    StringWriter out = new StringWriter();
    assertEquals(ExitCodes.OK, Main.run(args, console(out), developerCommands), out::toString);
    return out.toString();
  }

  private static Console console(StringWriter out) {
    return new Console(new PrintWriter(out), new PrintWriter(out));
  }
}
