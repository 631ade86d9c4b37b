package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
  void clustersSurviveRandomFaults() {
    assertClean(COUNT, seed -> SimulationRun.run(seed, ClusterShape.ANY, false, null));
  }

  @Test
  void smallSampleOfEveryKindOfRunPassesAllChecks() {
    assertClean(20, seed -> SimulationRun.run(seed, null));
    assertClean(2, seed -> SimulationRun.run(seed, ClusterShape.WITH_WITNESS, null));
    assertClean(3, seed -> LivenessRun.run(seed, null));
    assertClean(5, seed -> DisturbanceRun.run(seed, ClusterShape.ANY, null));
  }

  @Test
  @Tag("long")
  void statusAndDowntimeMatchActualResourceState() {
    assertClean(COUNT, seed -> SimulationRun.run(seed, null));
    assertClean(COUNT / 10, seed -> SimulationRun.run(seed, ClusterShape.WITH_WITNESS, null));
  }

  @Test
  @Tag("system")
  void twoMembersWithWitnessSurviveRandomFaults() {
    assertClean(
        COUNT / 10, seed -> SimulationRun.run(seed, ClusterShape.WITH_WITNESS, false, null));
  }

  private static void assertClean(long count, LongFunction<SimulationVerdict> simulation) {
    List<String> failed =
        LongStream.range(FIRST, FIRST + count)
            .parallel()
            .mapToObj(simulation)
            .filter(verdict -> !verdict.clean())
            .map(SimulationVerdict::line)
            .toList();
    assertEquals(List.of(), failed);
  }

  @Test
  @Tag("system")
  void healthyQuorumProvidesServiceWhileFaultsPersist() {
    assertClean(COUNT / 4, seed -> LivenessRun.run(seed, null));
  }

  @Test
  @Tag("system")
  void briefDisturbancesHaveNoEffect() {
    assertClean(COUNT / 4, seed -> DisturbanceRun.run(seed, ClusterShape.ANY, null));
  }

  @Test
  void reproductionCommandIncludesOptionsThatRestrictCluster() {
    ClusterShape shape =
        new ClusterShape(/* witness= */ true, /* executors= */ true, ClusterShape.Bus.KAFKA);
    SimulationVerdict verdict = SimulationRun.run(1, shape, null);

    assertEquals("faults --witness --executors --bus kafka", verdict.arguments());
    String expected = "2 nodes and a witness on Kafka, [1-3] executors.*";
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
