package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import io.rulemaker.cli.live.DefineCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Checks that {@code docs/reference/command-reference.md} matches the commands. {@code
 * -Drulemaker.docs.rewrite=true} regenerates the page from their help texts.
 */
class CommandReferenceTest {
  private static final Path REFERENCE = Path.of("../../docs/reference/command-reference.md");
  private static final int MAX_COMMANDS = 109;

  /** The headings of the options that many commands share, by the mixin that declares them. */
  private static final Map<String, String> SHARED =
      Map.of(
          "MemberOptions", "Connection",
          "Output", "Output",
          "MutatingSession", "Dry run",
          "WaitingSession", "Waiting",
          "ChangeSession", "Validation and undo");

  private final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
  private final List<CommandSpec> commands =
      descendants(Main.allCommands(new Console(nowhere, nowhere)).getCommandSpec()).toList();

  /** Counts hidden commands too, but not the statements of the crmsh syntax. */
  @Test
  void numberOfCommandsIsLimited() {
    List<String> leaves =
        commands.stream()
            .filter(command -> command.subcommands().isEmpty())
            .filter(command -> !(command.userObject() instanceof DefineCommand))
            .map(CommandSpec::qualifiedName)
            .toList();

    assertTrue(leaves.size() <= MAX_COMMANDS, leaves.size() + " commands: " + leaves);
  }

  @Test
  void referenceMatchesHelpTexts() throws IOException {
    String reference = reference();
    if (Boolean.getBoolean("rulemaker.docs.rewrite")) {
      Files.writeString(REFERENCE, reference);
    }
    assertEquals(reference, Files.readString(REFERENCE), "Use -Drulemaker.docs.rewrite=true.");
  }

  private static Stream<CommandSpec> descendants(CommandSpec command) {
    return command.subcommands().values().stream()
        .distinct()
        .map(CommandLine::getCommandSpec)
        .sorted(Comparator.comparing(CommandSpec::name))
        .flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
  }

  private String reference() {
    List<CommandSpec> visible =
        commands.stream().filter(command -> !command.usageMessage().hidden()).toList();
    List<String> blocks = new ArrayList<>();
    blocks.add("# Command reference");
    blocks.add(
        "This page is generated from the help texts. See [Commands](commands.md) for concepts, exit"
            + " codes and the equivalents in other tools.");
    blocks.add(
        visible.stream()
            .filter(CommandReferenceTest::isTopLevel)
            .map(command -> link(command.name()))
            .collect(Collectors.joining(", ")));
    Map<String, List<OptionSpec>> shared = new LinkedHashMap<>();
    visible.forEach(command -> describe(command, shared, blocks));
    blocks.add("## Shared options");
    shared.forEach((heading, options) -> blocks.addAll(List.of("### " + heading, table(options))));
    return String.join("\n\n", blocks) + "\n";
  }

  private static boolean isTopLevel(CommandSpec command) {
    return command.parent().parent() == null;
  }

  private static void describe(
      CommandSpec command, Map<String, List<OptionSpec>> shared, List<String> blocks) {
    String name = command.qualifiedName().substring("rulemaker ".length());
    blocks.add((isTopLevel(command) ? "## " : "### ") + name);
    if (command.subcommands().isEmpty()) {
      blocks.add("```\n" + synopsis(command) + "\n```");
    }
    for (String paragraph : command.usageMessage().description()) {
      blocks.add(escape(paragraph).replace("%n  ", "\n- "));
    }
    if (command.aliases().length > 0) {
      blocks.add("Aliases: `" + String.join("`, `", command.aliases()) + "`.");
    }
    List<ArgSpec> own = new ArrayList<>(command.positionalParameters());
    Map<String, List<OptionSpec>> used = new LinkedHashMap<>();
    for (OptionSpec option : options(command)) {
      String heading = sharedHeading(option);
      if (heading == null) {
        own.add(option);
      } else {
        used.computeIfAbsent(heading, key -> new ArrayList<>()).add(option);
      }
    }
    if (!own.isEmpty()) {
      blocks.add(table(own));
    }
    if (!used.isEmpty()) {
      List<String> links = used.keySet().stream().sorted().map(CommandReferenceTest::link).toList();
      blocks.add("Shared options: " + String.join(", ", links) + ".");
      used.forEach(shared::putIfAbsent);
    }
  }

  private static List<OptionSpec> options(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
        .sorted(Comparator.comparing(OptionSpec::longestName))
        .toList();
  }

  /** Returns null if the option belongs to one command. */
  private static String sharedHeading(OptionSpec option) {
    return option.userObject() instanceof Field field
        ? SHARED.get(field.getDeclaringClass().getSimpleName())
        : null;
  }

  private static String synopsis(CommandSpec command) {
    List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
    for (OptionSpec option : options(command)) {
      if (option.required() && option.group() == null) {
        words.add(option.longestName() + value(option));
      }
    }
    for (ArgGroupSpec group : command.argGroups()) {
      if (group.exclusive()) {
        words.add(group.synopsis());
      }
    }
    if (options(command).stream().anyMatch(option -> !option.required())) {
      words.add("[OPTIONS]");
    }
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      String label = parameter.paramLabel();
      words.add(
          (parameter.arity().min() == 0 ? "[" + label + "]" : label)
              + (parameter.isMultiValue() ? "…" : ""));
    }
    return String.join(" ", words);
  }

  private static String value(OptionSpec option) {
    if (option.arity().max() == 0) {
      return "";
    }
    return option.arity().min() == 0 ? "[=" + option.paramLabel() + "]" : " " + option.paramLabel();
  }

  private static String table(List<? extends ArgSpec> arguments) {
    List<String> rows = new ArrayList<>(List.of("| argument | description |", "|---|---|"));
    for (ArgSpec argument : arguments) {
      String name =
          argument instanceof OptionSpec option
              ? String.join(", ", option.names()) + value(option)
              : argument.paramLabel();
      String description = escape(String.join(" ", argument.description()));
      rows.add("| `" + name.replace("|", "\\|") + "` | " + description + " |");
    }
    return String.join("\n", rows);
  }

  private static String link(String heading) {
    return "[" + heading + "](#" + heading.toLowerCase(Locale.ROOT).replace(' ', '-') + ")";
  }

  private static String escape(String text) {
    return text.replaceAll("[*<|$]", "\\\\$0").replace("%%", "%");
  }
}
