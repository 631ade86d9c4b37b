package io.rulemaker.rules.compiler;

import java.util.List;

/** Validates and compiles the DRL of custom policies. Implementations are thread-safe. */
@FunctionalInterface
public interface PolicyCompiler {

  /**
   * Compiles each text on its own. An invalid policy yields an artifact with {@link
   * PolicyArtifact#problems problems}. Starting a compiler is expensive, so callers pass all texts
   * at once.
   *
   * @return one artifact for each text, in the same order
   * @throws Unavailable if the compiler itself fails
   */
  List<PolicyArtifact> compile(List<String> texts);

  /**
   * Thrown when a compiler cannot run or finish. Unlike a problem in a policy, this result is not
   * cached. The message states the cause and the remedy.
   */
  final class Unavailable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public Unavailable(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
