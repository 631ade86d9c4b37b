package io.rulemaker.rules.check;

import java.nio.file.Path;

/**
 * Tests the diagnostics for common mistakes. The data file lists rules, each followed by its
 * messages: errors prefixed with {@code X} and warnings with {@code W}. Run with {@code
 * -Drulemaker.docs.rewrite=true} to regenerate it.
 */
class MistakesTest {
  private static final Path FILE =
      Path.of("src/test/resources/io/rulemaker/rules/check/mistakes.txt");
}
