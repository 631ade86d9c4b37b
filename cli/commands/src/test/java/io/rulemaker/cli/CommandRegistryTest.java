package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cli.console.Console;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CommandRegistryTest {
  @ParameterizedTest
  @CsvSource({
    "resource, param",
    "resource, cleanup",
    "node, standby",
    "cluster, init",
    "cluster, user",
    "cluster, recover",
    "configure, show"
  })
  void createsOnlyTheRequestedSubcommandWithItsUsualHelp(String group, String name) {
    Map<String, CommandLine> created = subcommands(group, name);

    assertEquals(1, Set.copyOf(created.values()).size());
    assertEquals(
        subcommands(group).get(name).getUsageMessage(), created.get(name).getUsageMessage());
  }

  private static Map<String, CommandLine> subcommands(String... words) {
    PrintWriter out = new PrintWriter(new StringWriter());
    CommandLine root = Main.commandLine(words, new Console(out, out), null, Map.of());
    return root.getSubcommands().get(words[0]).getSubcommands();
  }
}
