package io.rulemaker.harness.lab.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.compare.Benchmark.Settings;
import io.rulemaker.harness.lab.compare.Comparison.SaveMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the generated parts of the performance page. {@code -Drulemaker.docs.rewrite=true}
 * regenerates them.
 */
class PerformancePageTest {
  private static final Conditions QUIET = new Conditions("2030-01-02", "abc", "a machine", 0.5, 3);
  private static final Conditions BUSY = new Conditions("2030-01-02", "abc", "a machine", 4, 90);
  private static final String NO_TOLERANCES = "not measured | not measured";

  @TempDir Path checkout;

  @Test
  void pageAndPlotsMatchResultsFile() throws IOException {
    PerformancePage page = new PerformancePage(Path.of(".."));
    if (Boolean.getBoolean("rulemaker.docs.rewrite")) {
      page.regenerate();
    }
    for (Map.Entry<Path, String> file : page.generate().entrySet()) {
      assertEquals(file.getValue(), Files.readString(file.getKey()), file.getKey().toString());
    }
  }

  @Test
  void allResultsAreFromOneUnmodifiedCommit() throws IOException {
    List<String> commits =
        new PerformancePage(Path.of(".."))
            .results().series().values().stream()
                .map(series -> series.conditions().commit())
                .distinct()
                .toList();

    assertTrue(
        String.join(" ", commits).matches("[0-9a-f]*"),
        "Measure again or delete the results of all but one commit: " + commits);
  }

  @Test
  void pageHasAtMost1500WordsBesideItsGeneratedTables() throws IOException {
    String text =
        Files.readString(Path.of("../docs/design/performance.md"))
            .replaceAll("(?s)<!-- generated: .*?<!-- end -->", "");
    long words = Pattern.compile("\\S+").matcher(text).results().count();
    assertTrue(words <= 1_500, words + " words: remove the least important measurements");
  }

  @Test
  void savingReplacesOnlyTheSameBenchmark() throws IOException {
    PerformancePage page = emptyPage();
    page.save("failover/move/rulemaker", series(QUIET, Metric.DOWNTIME_MS, 999));
    page.save("failover/move/pacemaker", series(BUSY, Metric.DOWNTIME_MS, 70));
    page.save("failover/move/rulemaker", series(QUIET, Metric.DOWNTIME_MS, 300, 100, 120));

    assertPageContains(
        "| Rulemaker, defaults (7 s) | 120 ms | " + NO_TOLERANCES + " | 100 ms to 300 ms | 3 |");
    assertPageContains(
        "| Pacemaker, defaults (3 s) | 70 ms (busy) | "
            + NO_TOLERANCES
            + " | 70 ms to 70 ms | 1 |");
    assertPageContains("| failover | 2030-01-02 | abc | a machine | 2 | 0.5 to 4.0 | 1 |");
  }

  @Test
  void showsTolerancesOnlyBesideFailoversOfTheSameKindOfCluster() throws IOException {
    PerformancePage page = emptyPage();
    Run tolerances = new Run(Map.of(Metric.PAUSE_MS, 800L, Metric.BLACKOUT_MS, 700L));

    page.save("tolerance/fenced-leader/rulemaker-tuned", new Series(QUIET, List.of(tolerances)));
    page.save("failover/follower/rulemaker-tuned", series(QUIET, Metric.DOWNTIME_MS, 1_200));
    page.save("failover/witness-leader/rulemaker-tuned", series(QUIET, Metric.DOWNTIME_MS, 9_000));

    assertPageContains("| Rulemaker, tuned to 1 s | 1200 ms | 800 ms | 700 ms |");
    assertPageContains("| Rulemaker, tuned to 1 s | 9000 ms | " + NO_TOLERANCES);
  }

  @Test
  void seriesMeasuredInPartsShowsAllRunsAndConditions() throws IOException {
    Conditions nextDay = new Conditions("2030-01-03", "abc", "a machine", 4, 90);
    Series series =
        series(QUIET, Metric.DOWNTIME_MS, 300)
            .followedBy(series(nextDay, Metric.DOWNTIME_MS, 100))
            .followedBy(series(nextDay, Metric.DOWNTIME_MS, 120));
    emptyPage().save("failover/move/rulemaker", series);

    assertPageContains("| 120 ms (busy) | " + NO_TOLERANCES + " | 100 ms to 300 ms | 3 |");
    assertPageContains("| failover | 2030-01-02, 2030-01-03 | abc | a machine | 1 |");
  }

  @Test
  @Tag("system")
  void appendedRunIsJudgedWithoutEarlierTimeout() throws IOException, LabException {
    emptyPage();
    Run timedOut = new Run(Map.of(Metric.START_MS, 600_000L), Metric.START_MS);

    assertFalse(measure(timedOut, SaveMode.REPLACE));
    assertTrue(measure(new Run(Map.of(Metric.START_MS, 60_000L)), SaveMode.APPEND));

    assertPageContains("(1 of 2 timed out)");
  }

  @ParameterizedTest
  @CsvSource({
    "performance.md, no regions, has no region",
    "performance/results.json, null, is not a valid results file",
    "performance/results.json, {, is not a valid results file"
  })
  void damagedFileIsReportedBeforeAnythingIsSaved(String name, String content, String error)
      throws IOException {
    emptyPage();
    Path results = checkout.resolve("docs/design/performance/results.json");
    Files.writeString(checkout.resolve("docs/design").resolve(name), content);
    String before = Files.readString(results);

    LabException failure =
        assertThrows(
            LabException.class,
            () -> measure(new Run(Map.of(Metric.START_MS, 1L)), SaveMode.REPLACE));

    assertTrue(failure.getMessage().contains(error), failure.getMessage());
    assertEquals(before, Files.readString(results));
  }

  @Test
  void runsFromAnotherMachineCannotBeAppended() {
    Conditions other = new Conditions("2030-01-02", "abc", "another machine", 0.5, 3);
    LabException error = assertThrows(LabException.class, () -> other.requireSameMachine(QUIET));
    assertTrue(error.getMessage().contains("Omit --append"), error.getMessage());
  }

  @Test
  void timeoutIsShownAsLowerBound() throws IOException {
    PerformancePage page = emptyPage();
    Run timedOut = new Run(Map.of(Metric.START_MS, 600_000L), Metric.START_MS);
    page.save("scale/3x1000/rulemaker", series(QUIET, Metric.START_MS, 60_000));
    page.save("scale/3x1000/pacemaker", new Series(QUIET, List.of(timedOut)));

    assertPageContains("| 60.0 s | at least 600.0 s (1 of 1 timed out) | at least 10.00 |");
    assertPageContains("| drain a node | unknown | unknown | unknown |");
  }

  private boolean measure(Run result, SaveMode mode) throws LabException {
    Settings settings =
        new Settings(checkout.resolve("rulemaker").toString(), 1, false, line -> {});
    return Comparison.measure(
        new FixedBenchmark("scale/3x100/rulemaker", Contender.RULEMAKER, result), settings, mode);
  }

  private record FixedBenchmark(String id, Contender contender, Run result) implements Benchmark {
    @Override
    public List<Run> measure(Settings settings) {
      return List.of(result);
    }
  }

  private PerformancePage emptyPage() throws IOException {
    Path plots = Files.createDirectories(checkout.resolve("docs/design/performance"));
    Files.writeString(plots.resolve("results.json"), "{}");
    Files.copy(Path.of("../docs/design/performance.md"), plots.resolveSibling("performance.md"));
    return new PerformancePage(checkout);
  }

  private static Series series(Conditions conditions, Metric metric, long... values) {
    return new Series(
        conditions, LongStream.of(values).mapToObj(ms -> new Run(Map.of(metric, ms))).toList());
  }

  private void assertPageContains(String text) throws IOException {
    String page = Files.readString(checkout.resolve("docs/design/performance.md"));
    assertTrue(page.contains(text), page);
  }
}
