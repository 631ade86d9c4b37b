package io.rulemaker.harness.corpus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Verifies that every case of the conformance corpus yields the same transition graph from its XML
 * file, from its configuration in crmsh syntax, and after it is loaded through the admin API.
 */
@Tag("system")
class InputPathsTest {
  /** The time for cases that have no execution date, in epoch seconds. */
  private static final long CLOCK_SECONDS = 1_750_000_000L;

  private final InputPaths paths = new InputPaths(CLOCK_SECONDS);

  @Test
  void decisionDoesNotDependOnTheInputPath() throws IOException, CibException {
    Corpus corpus = ConfiguredCorpus.open();

    Map<String, List<String>> differences = new TreeMap<>();
    for (CorpusCase each : corpus.cases()) {
      differences.put(each.name(), paths.differences(CibReader.read(corpus.input(each))));
    }
    differences.values().removeIf(List::isEmpty);
    assertEquals(Map.of(), differences);
  }
}
