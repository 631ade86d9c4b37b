package io.rulemaker.rules.compiler;

import io.rulemaker.rules.check.Diagnostic;
import java.util.List;

/** Thrown when a step of the compilation finds errors in a policy. */
final class Rejection extends Exception {
  private static final long serialVersionUID = 1L;

  private static final int MAX_DETAIL_LENGTH = 300;

  private final transient List<Diagnostic> problems;

  Rejection(List<Diagnostic> problems) {
    super(null, null, false, false);
    this.problems = problems.stream().distinct().toList();
  }

  Rejection(Diagnostic problem) {
    this(List.of(problem));
  }

  Rejection(int line, String message) {
    this(new Diagnostic(line, message));
  }

  List<Diagnostic> problems() {
    return problems;
  }

  /** Returns a one-line diagnostic that quotes a message of Drools or of the Java compiler. */
  static Diagnostic quoting(int line, String message) {
    String detail =
        message
            .replaceAll("\\b(policy\\.p[0-9a-f]+|java\\.lang|io\\.rulemaker\\.rules\\.\\w+)\\.", "")
            .replaceAll("( for the type Rules\\w+|\\b_this\\.)", "")
            .replaceAll("[\\s\\p{Cntrl}]+", " ")
            .strip();
    if (detail.length() > MAX_DETAIL_LENGTH) {
      detail = detail.substring(0, MAX_DETAIL_LENGTH) + "…";
    }
    return new Diagnostic(
        Math.max(line, 1),
        "cannot compile: "
            + detail
            + "; check the names and types in docs/reference/vocabulary.md");
  }
}
