package io.rulemaker.rules.language;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.PolicyException;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.rules.UserPolicies;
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
      Path.of("src/test/resources/io/rulemaker/rules/language/mistakes.txt");

  private static final String HEAD =
      "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;"
          + " import io.rulemaker.rules.demand.*; ";

  @Test
  void reportsExpectedDiagnosticsForEachMistake() throws IOException {
    List<String> output = new ArrayList<>();
    for (String line : Files.readAllLines(FILE)) {
      if (!line.startsWith("  ")) {
        output.add(line);
        if (!line.isBlank()) {
          output.addAll(diagnostics(line));
        }
      }
    }
    if (Boolean.getBoolean("rulemaker.docs.rewrite")) {
      Files.write(FILE, output);
    }
    assertEquals(String.join("\n", output), String.join("\n", Files.readAllLines(FILE)));
  }

  private static List<String> diagnostics(String rule) {
    try {
      return UserPolicies.compile(
              List.of(new PolicySource("x.drl", rule.startsWith("package") ? rule : HEAD + rule)))
          .warnings()
          .stream()
          .map(warning -> "  W " + warning)
          .toList();
    } catch (PolicyException e) {
      return e.problems().stream().map(problem -> "  X " + problem).toList();
    }
  }
}
