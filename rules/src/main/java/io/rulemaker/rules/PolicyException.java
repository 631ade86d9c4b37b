package io.rulemaker.rules;

import io.rulemaker.rules.compiler.PolicyCompiler;
import java.util.Comparator;
import java.util.List;

/**
 * Thrown when a custom policy is invalid. Each problem is reported on one line, in the format
 * {@code file:line: problem; remedy}.
 */
public final class PolicyException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  PolicyException(List<String> problems) {
    super(String.join(System.lineSeparator(), problems));
    this.problems = List.copyOf(problems);
  }

  /** Creates an exception whose message names no file, because no policy is at fault. */
  PolicyException(PolicyCompiler.Unavailable cause) {
    super(cause.getMessage(), cause);
    this.problems = List.of(cause.getMessage());
  }

  /** Returns whether the compiler itself failed, in which case a retry may succeed. */
  public boolean isCompilerUnavailable() {
    return getCause() instanceof PolicyCompiler.Unavailable;
  }

  /** Returns the file that the first problem refers to, or null if it is none of the sources. */
  public String fileAmong(List<PolicySource> sources) {
    return sources.stream()
        .map(PolicySource::file)
        .filter(file -> problems.get(0).startsWith(file + ":"))
        .max(Comparator.comparingInt(String::length))
        .orElse(null);
  }

  /** Returns the problems, ordered by file and line. */
  public List<String> problems() {
    return problems;
  }
}
