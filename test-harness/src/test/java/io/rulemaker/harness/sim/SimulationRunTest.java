package io.rulemaker.harness.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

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
  void clustersSurviveRandomFaults() {
    assertClean(COUNT, seed -> SimulationRun.run(seed, false, false, null));
  }

  /** Regression seeds: each of these runs once reported an incorrect status or timeline. */
  @Test
  void statusAndDowntimeAreAccurateAfterConnectionLoss() {
    assertClean(
        LongStream.of(
            248, 351, 481, 560, 1100, 1250, 1471, 1632, 2641, 900920, 901110, 901222, 902422,
            902848, 904805, 911347, 912886, 913764, 920228, 930576, 931093),
        seed -> SimulationRun.run(seed, null));
  }

  @Test
  void statusDoesNotShowResourceAsRunningIfItsLastOperationFailed() {
    assertClean(LongStream.of(944546, 970519), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void restartJustAfterPauseOfLeaderHidesNoDowntime() {
    assertClean(LongStream.of(931745, 1008736), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void leaderChangeDuringFirstMonitorOnExecutorIsNoOutage() {
    assertClean(LongStream.of(1008768, 1013395, 1018413), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void timelineDoesNotMistakeEditedHistoryForEvidence() {
    assertClean(LongStream.of(1013440, 1131265, 1281091), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void failureReportedDuringLongDecisionIsNotHiddenByCrashOfLeader() {
    assertClean(LongStream.of(1210441), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void deletedResourceIsStoppedIfLeaderChangesDuringItsStop() {
    assertClean(LongStream.of(1230176), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void checkerAcceptsOmissionOfDeletedResourceWhileItsProbeHangs() {
    assertClean(LongStream.of(1240273), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void timelineShowsResourceAsRunningIfLeaderChangesDuringItsPromotion() {
    assertClean(LongStream.of(1251259), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void decisionFromBeforeNodeRejoinedIsDiscarded() {
    assertClean(
        LongStream.of(1254425, 1267393, 1274709, 1278243), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void fencesExecutorThatRejoinsAndIsLostAgainDuringOneDecision() {
    assertClean(LongStream.of(1338766), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void replacesAgentOfCloneWhoseStopIsInMigrationCycle() {
    assertClean(LongStream.of(1332090), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void promotionWaitsForRecoveryOfFailedInstanceOnUnconnectedExecutor() {
    assertClean(LongStream.of(1362835), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void restartedMemberDoesNotTrustOutdatedHistoryOfExecutor() {
    assertClean(LongStream.of(1361839, 1381662), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void timelineDoubtsSourceOfMigrationWhoseTargetIsLost() {
    assertClean(LongStream.of(1337203), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void probeSupersedesOldMigrationAfterClockIsSetBack() {
    assertClean(LongStream.of(1395186), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void twoUndeliveredStopsLeaveNoPendingEntry() {
    assertClean(LongStream.of(1267462), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void timelineOfLeaderWithoutQuorumDoubtsResourceThatItStartedOnExecutor() {
    assertClean(LongStream.of(1265187), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void checkerAcceptsFailuresThatNoResultHasRevealed() {
    assertClean(LongStream.of(1260946, 1275663, 1279356), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void operatorEventuallyCleansUpOnMember() {
    assertClean(LongStream.of(1265207), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void checkerAcceptsKnownSplitBrainIfQuorumIsIgnored() {
    assertClean(LongStream.of(1280110), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void checkerAcceptsDowntimeBoundsThatNoNodeCanImprove() {
    assertClean(
        LongStream.of(931779, 941561, 944246, 1020060, 1023903),
        seed -> SimulationRun.run(seed, null));
  }

  @Test
  void operatorRepeatsLostRequestForInitialConfiguration() {
    assertClean(LongStream.of(1021132), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void resourceIsRestartedIfDependencyCyclePreventsItsMigration() {
    assertClean(LongStream.of(932130), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void executorThatIsLostDuringLiveMigrationCausesNoSplitBrain() {
    assertClean(LongStream.of(912412), seed -> SimulationRun.run(seed, null));
  }

  @Test
  void resourceThatChangedWhileItsExecutorWasDisconnectedIsRestarted() {
    assertClean(LongStream.of(942736), seed -> SimulationRun.run(seed, null));
  }

  @Test
  @Tag("long")
  void statusAndDowntimeMatchActualResourceState() {
    assertClean(COUNT, seed -> SimulationRun.run(seed, null));
    assertClean(COUNT / 10, seed -> SimulationRun.runWithWitness(seed, null));
  }

  @Test
  void twoMembersWithWitnessSurviveRandomFaults() {
    assertClean(COUNT / 10, seed -> SimulationRun.run(seed, true, false, null));
  }

  private static void assertClean(long count, LongFunction<SimulationVerdict> simulation) {
    assertClean(LongStream.range(FIRST, FIRST + count), simulation);
  }

  private static void assertClean(LongStream seeds, LongFunction<SimulationVerdict> simulation) {
    List<String> failed =
        seeds
            .parallel()
            .mapToObj(simulation)
            .filter(verdict -> !verdict.clean())
            .map(SimulationVerdict::line)
            .toList();
    assertEquals(List.of(), failed);
  }

  @Test
  void healthyQuorumProvidesServiceWhileFaultsPersist() {
    assertClean(COUNT / 4, seed -> LivenessRun.run(seed, null));
  }

  @Test
  void reproductionCommandOfWitnessRunIncludesWitnessOption() {
    assertEquals("faults --witness", SimulationRun.runWithWitness(1, null).arguments());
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
