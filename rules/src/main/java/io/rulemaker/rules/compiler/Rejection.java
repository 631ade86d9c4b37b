package io.rulemaker.rules.compiler;

import io.rulemaker.rules.check.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Thrown when a step of the compilation finds errors in a policy. */
final class Rejection extends Exception {
  private static final long serialVersionUID = 1L;

  private static final int MAX_DETAIL_LENGTH = 300;

  /** The remedy for each kind of message, by a regular expression that matches only that kind. */
  private static final Map<String, String> REMEDIES =
      Map.of(
          "Variables can not be used inside bindings",
          "bind the field, and compute the value where you use it",
          "Unable to Analyse Expression \\w+ == \\$\\w+:",
          "bind a new variable with ':' instead of ':='",
          "cannot be resolved to a variable",
          "if it is in a condition, move the calculation to a 'function' and pass the value as an argument",
          "from (double|Double) to (int|long)",
          "declare the variable as double, or convert the value with a cast such as (int)",
          "from (long|Long) to int",
          "declare the variable as long, or convert the value with (int)",
          "from element type Object",
          "loop over Object, and cast each element to its type",
          "may not have been initialized",
          "assign a value where you declare it",
          "effectively final",
          "copy it to a variable that is assigned only once, and use the copy in the lambda",
          "must return a result",
          "end the function with a 'return' statement");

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
    return new Diagnostic(Math.max(line, 1), "cannot compile: " + detail + "; " + remedy(detail));
  }

  private static String remedy(String detail) {
    return REMEDIES.entrySet().stream()
        .filter(each -> Pattern.compile(each.getKey()).matcher(detail).find())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("check the names and types in docs/reference/vocabulary.md");
  }
}
