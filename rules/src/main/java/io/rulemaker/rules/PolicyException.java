package io.rulemaker.rules;

import io.rulemaker.rules.compiler.PolicyCompiler;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Thrown when a custom policy is invalid. Each problem is reported on one line, in the format
 * {@code file:line: problem; remedy}.
 */
public final class PolicyException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  private final transient List<String> warnings;

  PolicyException(List<String> problems) {
    this(problems, List.of());
  }

  PolicyException(List<String> problems, List<String> warnings) {
    super(String.join(System.lineSeparator(), problems));
    this.problems = List.copyOf(problems);
    this.warnings = List.copyOf(warnings);
  }

  /** Creates an exception whose message names no file, because no policy is at fault. */
  PolicyException(PolicyCompiler.Unavailable cause) {
    super(cause.getMessage(), cause);
    this.problems = List.of(cause.getMessage());
    this.warnings = List.of();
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

  /** Returns the problems and then the warnings, one per line, for the author of the policies. */
  public String report() {
    return Stream.concat(problems.stream(), warnings.stream()).collect(Collectors.joining("\n"));
  }
}
