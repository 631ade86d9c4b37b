package io.rulemaker.harness.corpus;

/** The output of a case, compared with the expected one. */
public record CaseResult(
    CorpusCase corpusCase, CaseOutput output, OutputComparison verdict, long milliseconds) {

  /** Returns whether the case ran without error and matches at every level. */
  public boolean passesEverything() {
    for (Level level : Level.values()) {
      if (!verdict.passes(level)) {
        return false;
      }
    }
    return output.error() == null;
  }
}
