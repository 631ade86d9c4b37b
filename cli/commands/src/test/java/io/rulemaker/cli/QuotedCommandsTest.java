package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Verifies that the {@code rulemaker} command lines in the documentation and in messages name
 * existing commands and options. Other arguments are not checked, because many are placeholders.
 */
class QuotedCommandsTest {
  private static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

  /** The commands that the launcher or the test harness adds. */
  private static final Set<String> ELSEWHERE = Set.of("tool", "bench", "conformance", "lab", "try");

  /** A command in backquotes, or at the start of a line or after a prompt. */
  private static final Pattern IN_MARKDOWN =
      Pattern.compile(
          "(?m)(?:`|^\\s*|[#$] )(?:sudo |\\./)?rulemaker ((?:[^`\\n|;&>#(]|(?<=\\\\)\\|)+)");

  private static final Pattern IN_MESSAGE = Pattern.compile("'rulemaker ([^'\"\\n]+)");
  private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
  private static final Pattern OPTION = Pattern.compile("(?<=^|[ \\[|])--[a-z][a-z-]*");

  private final PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
  private final CommandSpec root = Main.allCommands(new Console(nowhere, nowhere)).getCommandSpec();

  @Test
  void documentationQuotesValidCommands() throws IOException {
    assertValid(".*\\.md", IN_MARKDOWN);
  }

  @Test
  void messagesQuoteValidCommands() throws IOException {
    assertValid("(?!test-harness).*/src/main/.*\\.java|.*\\.drl", IN_MESSAGE);
  }

  @Test
  void detectsUnknownCommandsAndOptions() {
    assertEquals(Optional.empty(), unknownWord("-f FILE resource start\\|stop R [--wait]"));
    assertEquals(Optional.of("fence"), unknownWord("node fence n1"));
    assertEquals(Optional.of("halt"), unknownWord("resource start\\|halt R"));
    assertEquals(Optional.of("--sync"), unknownWord("configure load [--sync] FILE"));
  }

  private void assertValid(String paths, Pattern commands) throws IOException {
    List<String> problems = new ArrayList<>();
    int checked = 0;
    for (Path file : files(Pattern.compile(paths))) {
      String text = Files.readString(PROJECT.resolve(file));
      Matcher command = commands.matcher(CONCATENATION.matcher(text).replaceAll(""));
      while (command.find()) {
        checked++;
        unknownWord(command.group(1))
            .ifPresent(word -> problems.add(file + ": " + word + " in " + command.group(1)));
      }
    }
    assertTrue(checked > 50, "only " + checked + " commands were found");
    assertEquals("", String.join("\n", problems));
  }

  private static List<Path> files(Pattern paths) throws IOException {
    try (Stream<Path> files = Files.walk(PROJECT)) {
      return files
          .map(PROJECT::relativize)
          .filter(file -> !file.toString().contains("target/"))
          .filter(file -> paths.matcher(file.toString()).matches())
          .toList();
    }
  }

  /** Returns the first subcommand or long option that does not exist. */
  private Optional<String> unknownWord(String line) {
    String rest = line.strip().replaceFirst("^-f \\S+ *", "");
    List<String> words = List.of(rest.split(" +"));
    if (ELSEWHERE.contains(words.get(0))) {
      return Optional.empty();
    }
    CommandSpec command = root;
    for (String word : words) {
      if (command.subcommands().isEmpty() || !word.matches("[a-z][a-z_|\\\\-]*")) {
        break;
      }
      CommandLine next = null;
      for (String alternative : List.of(word.split("\\\\?\\|"))) {
        next = command.subcommands().get(alternative);
        if (next == null) {
          return Optional.of(alternative);
        }
      }
      command = next.getCommandSpec();
    }
    CommandSpec found = command;
    return OPTION
        .matcher(rest)
        .results()
        .map(option -> option.group())
        .filter(option -> !accepts(found, option))
        .findFirst();
  }

  /** A group accepts the options of its subcommands, because it runs one of them by default. */
  private static boolean accepts(CommandSpec command, String option) {
    return command.optionsMap().containsKey(option)
        || command.subcommands().values().stream()
            .anyMatch(each -> accepts(each.getCommandSpec(), option));
  }
}
