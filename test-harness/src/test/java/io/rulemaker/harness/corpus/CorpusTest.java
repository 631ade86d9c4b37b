package io.rulemaker.harness.corpus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Scheduler;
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
    Corpus corpus = ConfiguredCorpus.open();
    Scheduler scheduler = new Scheduler(PolicySet.builtIn());
    List<CaseResult> results =
        new CorpusRun(corpus, scheduler, CLOCK_SECONDS).run(corpus.cases(), 2);
    new CorpusReport(results).table().forEach(System.out::println);
    if (Boolean.getBoolean("rulemaker.cts.rewrite")) {
      Baseline.write(BASELINE, results);
    }
    assertEquals(List.of(), Baseline.read(BASELINE).regressions(results));
  }
}
