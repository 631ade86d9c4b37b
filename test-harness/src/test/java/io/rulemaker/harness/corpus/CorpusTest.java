package io.rulemaker.harness.corpus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the conformance corpus and checks that cases that passed before still pass. The corpus is
 * not part of this project; {@code -Drulemaker.cts=DIR} specifies its directory. {@code
 * -Drulemaker.cts.rewrite=true} saves the current results as the new baseline.
 */
@Tag("corpus")
class CorpusTest {
  private static final Path BASELINE = Path.of("src/test/resources/corpus-baseline.txt");

  /**
   * The simulation time for cases that have no execution date. It is later than every failure
   * recorded in those cases.
   */
  private static final long CLOCK_SECONDS = 1_750_000_000L;

  @Test
  void hasNoRegressionsAgainstBaseline() throws Exception {
    Path directory = Path.of(System.getProperty("rulemaker.cts", "../../shared/cts-scheduler"));
    assumeTrue(
        Files.isDirectory(directory.resolve("xml")),
        "no conformance corpus; set -Drulemaker.cts=DIR (see CONTRIBUTING.md)");
    Corpus corpus = Corpus.open(directory);
    Scheduler scheduler = new Scheduler(PolicySet.builtIn());
    assertFalse(corpus.cases().isEmpty(), "no complete case in " + directory);
    List<CaseResult> results =
        new CorpusRun(corpus, scheduler, CLOCK_SECONDS).run(corpus.cases(), 2);
    new CorpusReport(results).table().forEach(System.out::println);
    if (Boolean.getBoolean("rulemaker.cts.rewrite")) {
      Baseline.write(BASELINE, results);
    }
    assertEquals(List.of(), Baseline.read(BASELINE).regressions(results));
  }
}
