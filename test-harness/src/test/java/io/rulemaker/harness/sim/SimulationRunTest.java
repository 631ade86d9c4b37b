package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.common.yaml.YamlException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Simulates whole clusters with random faults. {@code rulemaker try faults} runs more seeds. */
class SimulationRunTest {
  private static final long FIRST = 1;
  private static final long COUNT = 400;

  @Test
  @Tag("system")
  void onlyListedSeedsFailUnderRandomFaults() throws YamlException {
    assertOnlyListedSeedsFail(COUNT, seed -> SimulationRun.run(seed, null));
  }

  @Test
  void smallSampleOfEveryKindOfRunPassesAllChecks() throws YamlException {
    assertOnlyListedSeedsFail(20, seed -> SimulationRun.run(seed, null));
    assertOnlyListedSeedsFail(2, seed -> SimulationRun.run(seed, ClusterShape.WITH_WITNESS, null));
    assertOnlyListedSeedsFail(3, seed -> LivenessRun.run(seed, null));
    assertOnlyListedSeedsFail(5, seed -> DisturbanceRun.run(seed, ClusterShape.ANY, null));
    assertOnlyListedSeedsFail(5, seed -> PlanRun.run(seed, null));
  }

  @Test
  @Tag("system")
  void agentsReceiveTheCallsThatConstraintsAndDryRunsPromise() throws YamlException {
    assertOnlyListedSeedsFail(COUNT / 10, seed -> PlanRun.run(seed, null));
  }

  @Test
  @Tag("system")
  void onlyListedSeedsFailWithWitness() throws YamlException {
    assertOnlyListedSeedsFail(
        COUNT / 10, seed -> SimulationRun.run(seed, ClusterShape.WITH_WITNESS, null));
  }

  @Test
  @Tag("system")
  void healthyQuorumProvidesServiceWhileFaultsPersist() throws YamlException {
    assertOnlyListedSeedsFail(COUNT / 4, seed -> LivenessRun.run(seed, null));
  }

  @Test
  @Tag("system")
  void briefDisturbancesHaveNoEffect() throws YamlException {
    assertOnlyListedSeedsFail(COUNT / 4, seed -> DisturbanceRun.run(seed, ClusterShape.ANY, null));
  }

  /**
   * Each of these seeds has found a defect with a fast fence device. A change of the simulator can
   * alter their course.
   */
  @Test
  @Tag("system")
  void regressionSeedsPass() throws YamlException {
    assertMatchesList(
        LongStream.of(
            1647751, 1649176, 1649956, 1650054, 1651743, 1835118, 1835380, 1837824, 1838273,
            1839822, 1839825, 1842490, 1852108, 1853119, 1854067, 1855163, 1857036, 1859497,
            1863225, 1863559, 1864021, 1865939, 1873009, 1873659, 1874785, 1876789, 1883909,
            1896403, 1897352, 1898426, 1899133, 1899304, 1910286, 1910558, 1911119, 1911444,
            1920090, 1921795, 1923326, 1932182, 1933165, 1933866, 1942488, 1950019, 1951041,
            1951121, 1951299, 1953490, 1954131, 1954420, 1962706, 1963102, 2003019, 2004071,
            2022838, 2100036, 2104670, 2105323, 2106027, 2106781, 2110177, 2110614, 2111538,
            2114616, 2114884, 2119164, 2121345, 2123039, 2123129, 2124481, 2125068, 2126462,
            2126272, 2136303, 2137923, 2138208, 2150863, 2153201, 2153493, 2154351, 2155361,
            2156345, 2158975, 2159951, 2167295, 2178206, 2179443, 2185221, 2185630),
        seed -> SimulationRun.run(seed, ClusterShape.WITH_FAST_FENCING, null));
  }

  /** Each of these seeds has found a defect with a slow fence device. */
  @Test
  @Tag("system")
  void regressionSeedsWithSlowDevicesPass() throws YamlException {
    assertMatchesList(
        LongStream.of(2194005, 2197930, 2198239, 2198264),
        seed -> SimulationRun.run(seed, ClusterShape.WITHOUT_POWER_QUERIES, null));
    assertMatchesList(
        LongStream.of(2210754, 2212661),
        seed -> SimulationRun.run(seed, ClusterShape.WITH_WATCHDOGS, null));
    assertMatchesList(
        LongStream.of(2212123), seed -> SimulationRun.run(seed, ClusterShape.ANY, null));
    assertMatchesList(
        LongStream.of(2196244, 2199445, 2207517),
        seed -> LivenessRun.run(seed, ClusterShape.WITHOUT_POWER_QUERIES, null));
  }

  /** Each of these seeds has found a call that broke an ordering, a capacity or a dry run. */
  @Test
  @Tag("system")
  void regressionSeedsOfPlansPass() throws YamlException {
    assertMatchesList(
        LongStream.of(
            2201137, 2205152, 2205609, 2205791, 2205799, 2206005, 2206289, 2208215, 2208442,
            2208850, 2211516, 2211591, 2211703),
        seed -> PlanRun.run(seed, null));
  }

  /** The other tests cover the listed seeds in their own ranges. */
  @Test
  @Tag("system")
  void listedSeedsStillFail() throws YamlException {
    LongStream seeds =
        KnownDefect.read(Path.of("")).stream()
            .flatMap(defect -> defect.seeds().getOrDefault("faults", List.of()).stream())
            .mapToLong(Long::longValue)
            .filter(seed -> seed >= FIRST + COUNT);
    assertMatchesList(seeds, seed -> SimulationRun.run(seed, null));
  }

  private static void assertOnlyListedSeedsFail(
      long count, LongFunction<SimulationVerdict> simulation) throws YamlException {
    assertMatchesList(LongStream.range(FIRST, FIRST + count), simulation);
  }

  /** A listed seed must fail with the listed violation, and any other seed must pass. */
  private static void assertMatchesList(
      LongStream seeds, LongFunction<SimulationVerdict> simulation) throws YamlException {
    List<KnownDefect> known = KnownDefect.read(Path.of(""));
    List<String> unexpected =
        seeds
            .parallel()
            .mapToObj(simulation)
            .filter(verdict -> !isExpected(verdict, known))
            .map(SimulationVerdict::line)
            .toList();
    assertEquals(List.of(), unexpected, "These results differ from failing-seeds.yaml.");
  }

  private static boolean isExpected(SimulationVerdict verdict, List<KnownDefect> known) {
    return known.stream()
        .filter(
            defect ->
                defect
                    .seeds()
                    .getOrDefault(verdict.arguments(), List.of())
                    .contains(verdict.seed()))
        .findFirst()
        .map(defect -> defect.matches(verdict.problem()))
        .orElse(verdict.clean());
  }

  @Test
  void reproductionCommandIncludesOptionsThatRestrictCluster() {
    ClusterShape shape =
        new ClusterShape(/* witness= */ true, /* executors= */ true, ClusterShape.Bus.KAFKA);
    SimulationVerdict verdict = SimulationRun.run(1, shape, null);

    assertEquals("faults --witness --executors --bus kafka", verdict.arguments());
    String expected =
        "options: members=2 executors=[1-3] bus=kafka .*witness=w.*; faults: \\d+ s .*";
    assertTrue(verdict.summary().matches(expected), verdict.summary());
  }

  @Test
  void producesSameTraceForSameSeed() {
    List<String> once = new ArrayList<>();
    List<String> again = new ArrayList<>();
    SimulationVerdict verdict = SimulationRun.run(7, once::add);
    assertEquals(verdict, SimulationRun.run(7, again::add));
    assertEquals(once, again);
  }
}
