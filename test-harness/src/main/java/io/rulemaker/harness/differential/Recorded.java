package io.rulemaker.harness.differential;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The expected decisions stored with the conformance corpus, which were recorded by a later release
 * than the peer's: {@code xml/NAME.xml}, {@code exp/NAME.exp}, {@code scores/NAME.scores}.
 */
final class Recorded {
  /** The reason reported when a decision differs from the peer's but matches the recorded one. */
  static final String REASON =
      "the decision matches a later Pacemaker release's recording of the same cluster";

  private Recorded() {}

  /**
   * Returns whether the CIB file has a recorded decision and this scheduler's decision matches it.
   */
  static boolean matchesRecordedDecision(Path file, Element cib) {
    try {
      return compareWithRecorded(file, cib);
    } catch (CibException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean compareWithRecorded(Path file, Element cib)
      throws IOException, CibException {
    String name = file.getFileName().toString().replaceFirst("\\.xml$", "");
    Path graph = file.resolveSibling("../exp/" + name + ".exp");
    Path scores = file.resolveSibling("../scores/" + name + ".scores");
    if (!Files.exists(graph) || !Files.exists(scores)) {
      return false;
    }
    List<String> lines =
        Files.readAllLines(scores).stream().filter(line -> line.contains(" score ")).toList();
    ComparableDecision recorded = ComparableDecision.of(Files.readString(graph), lines);
    return new LocalSchedulerRunner().decide(cib).differencesFrom(recorded).isEmpty();
  }
}
