package io.rulemaker.harness.corpus;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;

/** The corpus that {@code -Drulemaker.cts=DIR} specifies. */
final class ConfiguredCorpus {
  private ConfiguredCorpus() {}

  /** Skips the test if no directory is specified, and fails it if the directory has no cases. */
  static Corpus open() throws IOException {
    String directory = System.getProperty("rulemaker.cts");
    assumeTrue(
        directory != null, "no conformance corpus; set -Drulemaker.cts=DIR (see CONTRIBUTING.md)");
    Corpus corpus = Corpus.open(Path.of(directory));
    assertFalse(corpus.cases().isEmpty(), "no complete case in " + directory);
    return corpus;
  }
}
