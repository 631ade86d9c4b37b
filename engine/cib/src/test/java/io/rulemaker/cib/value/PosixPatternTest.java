package io.rulemaker.cib.value;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that configured patterns support POSIX extended syntax and always match quickly. */
class PosixPatternTest {
  /** Linear matching takes milliseconds on these inputs, and backtracking would take years. */
  private static final Duration EXPONENTIAL_TIME = Duration.ofMinutes(5);

  private static PosixPattern pattern(String expression) {
    return PosixPattern.compile(expression, false);
  }

  @Test
  void supportsPosixExtendedSyntax() {
    assertTrue(pattern("^[[:alpha:]]+-[[:digit:]]{1,3}$").matchesAnywhere("web-12"));
    assertFalse(pattern("^[[:alpha:]]+-[[:digit:]]{1,3}$").matchesAnywhere("web-1234"));
    assertTrue(pattern("^(a|b)*c?$").matchesAnywhere("abba"));
    assertFalse(pattern("WEB").matchesAnywhere("web"));
    assertTrue(PosixPattern.compile("WEB", true).matchesAnywhere("web"));
  }

  @Test
  void returnsLongestMatchAndItsGroups() {
    assertEquals(List.of("webserver"), pattern("web|webserver").match("webserver"));
    assertEquals(List.of("a1", "1"), pattern("a([0-9])").match("xa1"));
    assertEquals(Arrays.asList("b", null), pattern("(a)|b").match("b"));
    assertNull(pattern("a").match("b"));
  }

  @Test
  void rejectsInvalidOrOverlongExpression() {
    for (String text : List.of("(", "[a", "*", "a".repeat(5_000), "(".repeat(3_999))) {
      assertNull(pattern(text), text);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(.*a){25}c",
        "(a*)*b",
        "(a|a)*b",
        "(a|aa)+$b",
        "^(([a-z])+.)+[A-Z]([a-z])+$",
        "(x+x+)+y"
      })
  void matchesBacktrackingProneExpressionsQuickly(String expression) {
    String id = "a".repeat(500) + "x".repeat(500);
    assertTimeoutPreemptively(
        EXPONENTIAL_TIME, () -> assertFalse(pattern(expression).matchesAnywhere(id)));
  }

  @Test
  void matchesPatternWithManyOptionalElementsQuickly() {
    PosixPattern many = pattern(".?".repeat(300) + "b");
    assertNotNull(many);
    assertTimeoutPreemptively(
        EXPONENTIAL_TIME, () -> assertFalse(many.matchesAnywhere("a".repeat(300))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "((a{100}){100}){100}",
        "((((x{9}){9}){9}){9}){9}",
        "(a{1,1000}){1,1000}",
        "([^]a]{100}b){100}",
        "(a{100})\\Q\\E{100}",
        "(a{100})(?i){100}",
        "(a{100}[^](]){100}",
        "(a{100}[[:alpha:](]){100}",
        "(a{100}[a\\](]){100}",
        "(a{100}[!-[:alpha:]b){100}[a]",
        "(a{100}\\Q(\\E){100}"
      })
  void rejectsExpressionWithExcessiveRepetition(String expression) {
    assertNull(pattern(expression));
    assertTrue(PosixPattern.isTooComplex(expression));
  }

  @Test
  void acceptsModerateRepetitionCounts() {
    assertTrue(pattern("^([a-z]{1,20}-){3}[0-9]{1,4}$").matchesAnywhere("web-server-one-12"));
  }
}
