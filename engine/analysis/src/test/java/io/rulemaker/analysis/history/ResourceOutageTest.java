package io.rulemaker.analysis.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.scheduler.model.Holder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which operation results show that a service was down. */
class ResourceOutageTest extends TimelineScript {
  @Test
  void reportsOutageUntilFailedResourceRestarts() {
    webRunsOn("s1");
    operation(30_000, "monitor", "web", "s1", 0, 5);
    operation(40_000, "monitor", "web", "s1", 7, 5);
    operation(41_000, "stop", "web", "s1", 0, 900);
    operation(43_000, "start", "web", "s1", 0, 1_000);
    Incident incident = incidents().get(0);
    assertEquals("web: monitor on s1 returned 'Not running' (disk full)", incident.summary());
    assertEquals(web("s1", "s1", 30_000, 40_000, 43_000), incident.outages());
  }

  @Test
  void failureFoundByFirstMonitorMayHaveOccurredAtAnyTimeSinceTheStart() {
    operation(1_000, "start", "web", "s1", 0, 10);
    operation(60_000, "monitor", "web", "s1", 7, 5);
    operation(62_000, "start", "web", "s1", 0, 1_000);

    assertEquals(web("s1", "s1", 1_000, 60_000, 62_000), outages());
  }

  @Test
  void reportsOutageThatBeganWhileResourceWasUnmanaged() {
    webRunsOn("s1");
    configured(10_000, UNMANAGED);
    operation(40_000, "monitor", "web", "s1", 7, 0);
    configured(45_000, UNMANAGED);
    configured(50_000, "");
    operation(52_000, "start", "web", "s1", 0, 1_000);
    assertEquals(web("s1", "s1", 30_000, 40_000, 52_000), outages());
  }

  @Test
  void endsOutageWhenProbeFindsServiceRunning() {
    webRunsOn("s1");
    operation(40_000, "monitor", "web", "s1", 7, 0);
    operation(41_000, "stop", "web", "s1", 0, 100);
    operation(600_000, "probe", "web", "s1", 0, 10);

    assertEquals(web("s1", "s1", 30_000, 40_000, 600_000), outages());
  }

  @Test
  void reportsOutageIfSecondInstanceStartsOnNodeWhoseClockIsBehind() {
    webRunsOn("s1");
    loss(60_000, "s1");
    fence(65_500, "s1");
    startInstance(66_000, "s2");
    startInstance(65_000, "s3");

    assertEquals(web("s1", "s3", 59_000, 60_000, 65_000), outages());
  }

  @Test
  void reportsOutageIfServiceIsStartedAgainAfterImpliedStop() {
    webRunsOn("guest");
    loss(9_000, "s3");
    operation(12_000, "start", "web", "guest", 0, 1_000);

    assertEquals(web("guest", "guest", 11_000, 11_000, 12_000), outages());
  }

  @Test
  void liveMigrationDoesNotInterruptService() {
    webRunsOn("s1");
    loss(9_000, "s3");
    migrate(10_000, "migrate_to", "s1");
    migrate(11_000, "migrate_from", "s2");
    operation(12_000, "stop", "web", "s1", 0, 100);

    assertEquals("s3 was lost: no downtime", incidents().get(0).account());
  }

  @Test
  void lossOfFormerMigrationTargetCausesNoOutage() {
    webRunsOn("s1");
    migrate(10_000, "migrate_to", "s1");
    operation(11_000, "stop", "web", "s1", 0, 100);
    operation(12_000, "start", "web", "s1", 0, 100);
    loss(60_000, "s2");

    assertEquals("s2 was lost: no downtime", incidents().get(0).account());
  }

  @ParameterizedTest
  @CsvSource({"60000, s2", "60000, s1", "3000, s2"})
  void outageExcludesTheDurationOfAFailedMigration(long tookMs, String recoveredOn) {
    webRunsOn("s1");
    operation(70_000, "migrate_to", "web", "s1", 1, tookMs);
    operation(71_000, "stop", "web", "s2", 0, 900);
    operation(72_000, "stop", "web", "s1", 0, 1_900);
    operation(76_000, "start", "web", recoveredOn, 0, 4_000);

    assertEquals(web("s1", recoveredOn, 70_000, 70_000, 76_000), outages());
  }

  private void migrate(long atMs, String task, String node) {
    operation(
        atMs, task, "web", node, 0, 100, Map.of("migrate_source", "s1", "migrate_target", "s2"));
  }

  /** The monitor has changed parameters; the probe has those with which the resource started. */
  @Test
  void reportsNoOutageIfProbeContradictsRecurringMonitor() {
    webRunsOn("s1");
    configured(10_000, UNMANAGED);
    operation(40_000, "monitor", "web", "s1", 7, 0);
    operation(41_000, "probe", "web", "s1", 0, 10);

    assertEquals(List.of(), outages());
    assertEquals(web("s1", "s1", 30_000, 40_000, 41_000), unknown());
  }

  @Test
  void reportsOutageOfUnmanagedResourceOnceProbeConfirmsIt() {
    webRunsOn("s1");
    configured(10_000, UNMANAGED);
    operation(40_000, "monitor", "web", "s1", 7, 0);
    operation(41_000, "probe", "web", "s1", 7, 10);

    assertEquals(web("s1", "", 30_000, 40_000, 41_000), outages());
  }

  @Test
  void reportsNoOutageOfCloneWhileInstanceThatFailedToStopMayBeRunning() {
    webRunsOn("s1", "s2");
    operation(10_000, "stop", "web", "s1", 1, 100);
    operation(12_000, "stop", "web", "s2", 0, 1_000);
    startInstance(13_000, "s2");

    assertEquals(List.of(), outages());
    assertEquals(web("s2", "s2", 11_000, 11_000, 13_000), unknown());
  }

  @Test
  void slowStartDoesNotDateOutageBeforeTheLastInstanceStopped() {
    webRunsOn("s1");
    newLeader(10_000);
    join(10_000, "s1", holder("s1"));
    operation(12_000, "probe", "web", "s1", 0, 100);
    operation(14_000, "stop", "web", "s1", 0, 1_000);
    operation(30_000, "start", "web", "s2", 0, 19_000, Map.of("clone_max", "2"));

    assertEquals(web("s1", "s2", 13_000, 13_000, 30_000), outages());
  }

  @Test
  void withoutFencingKeepsOutageThatEndedWhileItsNewNodeRestarted() {
    disableFencing();
    webRunsOn("s1");
    loss(10_000, "s1");
    join(30_000, "s2", holder("s2"));
    operation(31_000, "probe", "web", "s2", 0, 100);

    assertEquals(web("s1", "s2", 9_000, 10_000, 31_000), outages());
  }

  @Test
  void lateMonitorFailureDoesNotDateOutageBeforeTheStop() {
    webRunsOn("s1");
    newLeader(20_000, lostNode("s1"));
    join(40_000, "s1");
    Map<String, String> none = Map.of();
    report(
        40_000, "monitor", "web", "s1", none, OperationResult.done(1).endedAt(BEGIN_MS + 15_000));
    report(
        40_000, "monitor", "web", "s1", none, OperationResult.done(0).endedAt(BEGIN_MS + 25_000));
    delayedStop(40_000, "s1", 28_000);
    operation(41_000, "start", "web", "s1", 0, 100);

    assertEquals(web("s1", "s1", 28_000, 28_000, 41_000), outages());
  }

  @Test
  void startOfUniqueInstanceDoesNotShowThatAnotherOneIsDown() {
    webRunsOn("s1");
    loss(10_000, "s1");
    join(11_000, "s1", Holder.connected("s1", "web:1"));

    operation(13_000, "start", "web:0", "s2", 0, 1_000, Map.of("clone_max", "1"));

    assertEquals(List.of(), outages());
  }

  @Test
  void reportsOutageBeforeMigrationToNodeWhoseClockIsBehind() {
    webRunsOn("s1");
    loss(10_000, "s1");
    fence(20_000, "s1");
    operation(21_000, "start", "web", "s2", 0, 100);
    Map<String, String> route = Map.of("migrate_source", "s2");
    OperationResult early = OperationResult.done(0).endedAt(BEGIN_MS + 19_000);
    report(22_000, "migrate_from", "web", "s3", route, early);

    assertEquals(21_000, outages().get(0).endMs() - BEGIN_MS);
  }

  @Test
  void reportsNoOutageOfCloneWhileInstanceThatFailedToStartMayBeRunning() {
    webRunsOn("s1");
    operation(10_000, "start", "web", "s2", 1, 100, Map.of("clone_max", "2"));
    operation(12_000, "stop", "web", "s1", 0, 1_000);
    assertEquals(List.of(), outages());

    operation(13_000, "stop", "web", "s2", 0, 100);
    assertEquals(web("s1", "", 11_000, 11_000, 13_000), outages());
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "stop"})
  void actionThatTheNodeRejectsInterruptsNothing(String task) {
    webRunsOn("s1");

    report(10_000, task, "web", "s1", Map.of(), OperationResult.missed());
    advanceTo(60_000);

    assertEquals(List.of(), outages());
    assertEquals(List.of(), unknown());
  }
}
