package io.rulemaker.harness.corpus;

import java.util.stream.Stream;

/** The output of a corpus case and its comparison with the expected output. */
public record CaseResult(
    CorpusCase corpusCase, CaseOutput output, OutputComparison verdict, long milliseconds) {
  /** Returns whether the case ran without error and passed all comparison levels. */
  public boolean passesEverything() {
    return output.error() == null && Stream.of(Level.values()).allMatch(verdict::passes);
  }
}
