package io.rulemaker.rules.check;

import io.rulemaker.rules.BuiltInTexts;
import java.util.List;
import java.util.Map;

/** Runs the checks on policy texts in tests. */
final class Policies {
  /** A package statement and the usual imports, without a line break. */
  static final String HEAD =
      "package site; import io.rulemaker.rules.fact.*; import io.rulemaker.rules.place.*;"
          + " import io.rulemaker.rules.demand.*; import io.rulemaker.rules.event.*; ";

  private Policies() {}

  /** Checks a text, after {@link #HEAD} unless it declares its own package. */
  static CheckedPolicy check(String text) {
    return PolicyChecker.check(
        text.contains("package ") ? text : HEAD + text, BuiltInTexts.all().values());
  }

  /**
   * Returns the errors, each prefixed with {@code X}. If there are none, returns the warnings, each
   * prefixed with {@code W}.
   */
  static List<String> diagnostics(String text) {
    CheckedPolicy policy = check(text);
    List<String> problems =
        policy.problems().isEmpty()
            ? PolicySetChecker.problems(Map.of("x.drl", policy.summary()))
            : policy.problems().stream().map(problem -> problem.in("x.drl")).toList();
    return problems.isEmpty()
        ? policy.warnings().stream().map(warning -> "W " + warning.in("x.drl")).toList()
        : problems.stream().map(problem -> "X " + problem).toList();
  }
}
