package io.rulemaker.harness.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares decisions with those that {@code crm_simulate} 2.1.5 made for generated clusters. Unlike
 * the corpus and differential tests, this test needs nothing outside the repository.
 *
 * <p>Each {@code NAME.xml} is a test, and {@code NAME.expected} holds the actions, dependencies and
 * scores. {@code -Drulemaker.golden.record=true} records the expected files from the installed
 * {@code crm_simulate}, never from this scheduler.
 */
class GoldenDecisionsTest {
  private static final Path DIRECTORY = Path.of("src/test/resources/golden");

  @TempDir static Path scratch;

  static List<Path> clusters() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void matchesRecordedDecision(Path file) throws Exception {
    Element cib = CibReader.read(file);
    Path expected = Path.of(file.toString().replaceFirst("xml$", "expected"));
    if (Boolean.getBoolean("rulemaker.golden.record")) {
      Files.writeString(expected, text(new PeerScheduler(scratch).decide(cib).orElseThrow()));
    }

    assertEquals(
        Files.readString(expected), text(LocalSchedulerRunner.decide(cib)), file.toString());
  }

  private static String text(ComparableDecision decision) {
    return section("actions", decision.actions())
        + section("dependencies", decision.edges())
        + section("scores", decision.scores());
  }

  private static String section(String heading, List<String> lines) {
    StringBuilder text = new StringBuilder("# " + heading + "\n");
    lines.stream().sorted().forEach(line -> text.append(line).append('\n'));
    return text.toString();
  }
}
