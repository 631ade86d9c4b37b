package io.rulemaker.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cli.console.Console;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/tutorials/first-policy.md: saves and edits its files, and runs its commands. */
class FirstPolicyTutorialTest {
  private static final Path TUTORIAL = Path.of("../../docs/tutorials/first-policy.md");
  private static final Pattern STEP =
      Pattern.compile(
          "(?s)Save this as `([^`]+)`:\n\n```\\w*\n(.*?)```"
              + "|In `([^`]+)`, change `([^`]+)` to `([^`]+)`"
              + "|```console\n\\$ rulemaker ([^\n]+)\n(.*?)```");

  @TempDir Path directory;

  @Test
  void commandsPrintTheDocumentedOutput() throws IOException {
    String page = Files.readString(TUTORIAL);
    List<MatchResult> steps = STEP.matcher(page).results().toList();
    assertEquals(
        page.lines().filter(line -> line.startsWith("```")).count(),
        2 * steps.stream().filter(step -> step.group(3) == null).count(),
        "every code block must be a file or a command");
    for (MatchResult step : steps) {
      if (step.group(1) != null) {
        Files.writeString(directory.resolve(step.group(1)), step.group(2));
      } else if (step.group(3) != null) {
        edit(directory.resolve(step.group(3)), step.group(4), step.group(5));
      } else {
        assertPrints(step.group(6), step.group(7));
      }
    }
  }

  private static void edit(Path file, String before, String after) throws IOException {
    String text = Files.readString(file);
    assertNotEquals(-1, text.indexOf(before), before);
    Files.writeString(file, text.replace(before, after));
  }

  /** In the expected output, an ellipsis stands for any text. */
  private void assertPrints(String command, String expected) {
    String pattern =
        Stream.of(expected.split("…", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*", "(?s)", ""));
    String output = run(command);
    assertTrue(
        output.matches(pattern), () -> command + " printed:\n" + output + "expected:\n" + expected);
  }

  /** Runs a command in this JVM, as if the directory were the working directory. */
  private String run(String command) {
    String[] words =
        Stream.of(command.split(" "))
            .map(word -> Files.exists(directory.resolve(word)) ? directory.resolve(word) : word)
            .map(Object::toString)
            .toArray(String[]::new);
    StringWriter out = new StringWriter();
    Main.run(words, new Console(new PrintWriter(out), new PrintWriter(out)));
    return out.toString().replace(directory + File.separator, "");
  }
}
