package io.rulemaker.rules.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the diagnostics for common mistakes. The data file lists rules, each followed by its
 * messages: errors prefixed with {@code X} and warnings with {@code W}. Run with {@code
 * -Drulemaker.docs.rewrite=true} to regenerate it.
 */
class MistakesTest {
  private static final Path FILE =
      Path.of("src/test/resources/io/rulemaker/rules/check/mistakes.txt");

  @Test
  void reportsExpectedDiagnosticsForEachMistake() throws IOException {
    List<String> output = new ArrayList<>();
    for (String line : Files.readAllLines(FILE)) {
      if (!line.startsWith("  ")) {
        output.add(line);
        if (!line.isBlank()) {
          Policies.diagnostics(line).forEach(message -> output.add("  " + message));
        }
      }
    }
    if (Boolean.getBoolean("rulemaker.docs.rewrite")) {
      Files.write(FILE, output);
    }
    assertEquals(String.join("\n", Files.readAllLines(FILE)), String.join("\n", output));
  }
}
