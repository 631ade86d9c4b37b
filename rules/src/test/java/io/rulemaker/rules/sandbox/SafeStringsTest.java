package io.rulemaker.rules.sandbox;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that regular expressions are bounded, and otherwise behave as in Java. */
class SafeStringsTest {
  private static final List<String> TOKENS =
      List.of(
          ("a a b . - & , 1 ^ $ ( ( ) ) ) | | ? * + {2} {0,2} {1,} [ [ [^ ] ] ] } (?: (?= (?! (?<="
                  + " (?<! (?> (?i) (?i: (?<n> \\k<n> \\1 \\b \\G \\z \\Q \\E \\\\ \\( \\] \\| \\c|"
                  + " \\p{L} \\x{61} &&a")
              .split(" "));

  private static final List<String> TEXTS = List.of("", "a", "Ab", "aab,b-1", "(?!z.)|]&\\");

  /**
   * Each expression backtracks for millions of steps without reading input, but still terminates if
   * the limit is not enforced.
   */
  static Stream<String> expressionsThatDoNotRead() {
    return Stream.of(
            "(|)".repeat(21),
            "(?:a?|b?)".repeat(21),
            "(?i:|)".repeat(21),
            "^?".repeat(21),
            "()" + "\\1?".repeat(21),
            "(?:(?:(?:){200}){200}){200}",
            "^{30000000}",
            "(?<=" + "(|)".repeat(21) + "(?!))",
            "[]a]?" + "(|)".repeat(21),
            "\\Q[\\E?" + "(|)".repeat(21),
            "\\c[?" + "(|)".repeat(21))
        .map(expression -> expression + "(?!)");
  }

  @ParameterizedTest
  @MethodSource("expressionsThatDoNotRead")
  void abortsBacktrackingThatReadsNoInput(String expression) {
    assertFails("too slow", () -> SafeStrings.matches("", expression));
    assertFails("too slow", () -> SafeStrings.split("", expression));
    assertFails("too slow", () -> SafeStrings.replaceAll("", expression, ""));
    assertFails("too slow", () -> SafeStrings.matcher(SafeStrings.compile(expression), "").find());
  }

  @Test
  void rejectsSyntaxWhoseWorkCannotBeCounted() {
    assertFails("flags x and c", () -> SafeStrings.matches("", "(?x)#[\n(|)"));
    assertFails("missing operand", () -> SafeStrings.matches("a", "[[[a]&&]&&]"));
  }

  @Test
  void acceptsOrdinaryExpressionsOnLongStrings() {
    String list = "node1,".repeat(1500) + "db";
    assertTrue(SafeStrings.matches(list, "(.*,)?(web|db)(,.*)?"));
    assertTrue(SafeStrings.matches("a".repeat(9000), "\\w{9000}"));
    assertEquals(1501, SafeStrings.split(list, "\\s*,\\s*").length);
    assertEquals("a|b*", SafeStrings.compile("a|b*").pattern());
  }

  @Test
  void randomExpressionsBehaveAsInJava() {
    Random random = new Random(1);
    for (int valid = 0; valid < Integer.getInteger("rulemaker.regex.count", 1000); ) {
      String expression =
          random
              .ints(1 + random.nextInt(8), 0, TOKENS.size())
              .mapToObj(TOKENS::get)
              .collect(Collectors.joining());
      if (isValid(expression)) {
        valid++;
        TEXTS.forEach(text -> assertSameResults(expression, text));
      }
    }
  }

  private static boolean isValid(String expression) {
    try {
      return Pattern.compile(expression).pattern().equals(expression)
          && !expression.contains("&&&")
          && !expression.contains("&&]");
    } catch (PatternSyntaxException e) {
      return false;
    }
  }

  private static void assertSameResults(String expression, String text) {
    String message = expression + " on " + text;
    assertEquals(text.matches(expression), SafeStrings.matches(text, expression), message);
    assertEquals(
        text.replaceAll(expression, "<$0>"),
        SafeStrings.replaceAll(text, expression, "<$0>"),
        message);
    assertArrayEquals(text.split(expression, -1), SafeStrings.split(text, expression, -1), message);
  }

  private static void assertFails(String problem, Executable call) {
    String message = assertThrows(EvaluationException.class, call).getMessage();
    assertTrue(message.contains(problem), message);
  }
}
