package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.simulator.AgentFault;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the decisions that a leader makes while an operation runs for two minutes. */
class RunningActionsTest extends RunningActionSteps {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "property batch-limit=2",
        "primitive fs Dummy; clone all fs; order o1 Mandatory: all big; order o2 Mandatory: all web"
      })
  void failsOverDuringAnUnrelatedStart(String extra) {
    start(BIG + extra + ";" + ban("big", "a", "b", "c"), "start big");
    configure(BIG + extra);

    cluster.machine("c").powerOff();
    cluster.run(1_000);

    assertEquals(1, cluster.nodesOf("web").size());
    finish();
    assertEquals(List.of("start b"), actions("big"));
    assertEquals(1, cluster.fenced.size());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartsAFailedServiceDuringAnUnrelatedStart(boolean newLeader) {
    start("", "start big");
    configure(BIG);
    if (newLeader) {
      replaceLeader();
    }

    fail("web", "c");

    assertEquals(List.of("stop c", "start c"), actions("web"));
    assertFalse(cluster.machine("b").state().settled());
    finish();
    assertEquals(List.of("start b"), actions("big"));
  }

  @Test
  void stopsServicesWithoutQuorumDuringAStart() {
    String app = APP.replace(": b", ": a");
    start(app, "start big");
    configure(app + BIG.replace(": b", ": a"));

    cluster.fencingWorks(false);
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(10_000);

    assertEquals(Set.of(), cluster.nodesOf("app"));
  }

  @Test
  void fencesASecondNodeOnceWhileTheFirstFencingRuns() {
    start("property concurrent-fencing=true", "");
    cluster.addExecutor("x").start();
    cluster.run(10_000);
    cluster.fencingMs = 30_000;
    cluster.machine("x").powerOff();
    cluster.run(5_000);

    cluster.machine("c").powerOff();
    cluster.run(1_000);

    assertEquals(2, cluster.fenced.size());
    cluster.run(60_000);
    assertEquals(1, cluster.nodesOf("web").size());
    assertEquals(2, cluster.fenced.size());
  }

  /**
   * The scheduler considers a resource active until its stop ends, so its graph has no ordering.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "order o Mandatory: big app",
        "colocation o inf: app big",
        "group o big app",
        "order o Mandatory: [ big web ] app",
        "order o1 Optional: big web; order o2 Mandatory: web app"
      })
  void dependentDoesNotStartWhileItsPrerequisiteStops(String relation) {
    String big = BIG.replace("true", "true op monitor interval=10s");
    start(big, "stop big");
    configure(big + ban("big", "a", "b", "c"));

    configure(big + APP + relation);
    assertEquals(List.of(), actions("app"));
    replaceLeader();
    assertEquals(List.of(), actions("app"));

    finish();
    assertEquals(List.of("start b"), actions("app"));
  }

  @Test
  void failingFencingsDoNotRestartEachOtherForever() {
    start("primitive disk stonith:fence_scsi meta provides=unfencing", "");
    cluster.fencingWorks(false);
    cluster.machine("c").powerOff();
    List.of("a", "b").forEach(node -> cluster.machine(node).kill());
    List.of("a", "b").forEach(node -> cluster.machine(node).start());
    cluster.run(60_000);

    cluster.fenced.clear();
    cluster.run(10_000);

    assertEquals(0, cluster.fenced.size());
  }

  @Test
  void keepsAServiceRunningWhileItsTargetHasNoCapacity() {
    String both =
        (BIG + APP.replace(": b", ": a")).replace("meta allow-migrate=true", "utilization memory=1")
            + "property placement-strategy=utilization;";
    start(both, "stop big");
    configure(both + ban("big", "a", "b", "c"));

    configure(both + ban("big", "a", "b", "c") + ban("app", "a", "c"));

    assertEquals(List.of(), actions("app"));
    finish();
    assertEquals(List.of("stop a", "start b"), actions("app"));
  }

  @Test
  void countsAnEarlierMigrationAgainstTheLimit() {
    String both = BIG + APP + "property migration-limit=1;";
    start(both, "migrate_to big");
    configure(both + ban("big", "a", "b"));

    configure(both + ban("big", "a", "b") + ban("app", "a", "b"));

    assertEquals(List.of(), actions("app"));
    finish();
    assertEquals(List.of("migrate_to b", "migrate_from c", "stop b"), actions("app"));
  }

  @ParameterizedTest
  @CsvSource({
    "migrate_to, false",
    "migrate_from, false",
    "stop, false",
    "migrate_to, true",
    "migrate_from, true",
    "stop, true"
  })
  void completesAMigrationAndMigratesBack(String slowTask, boolean newLeader) {
    start(BIG, slowTask + " big");
    configure(BIG + ban("big", "a", "b"));

    configure(BIG);
    if (newLeader) {
      replaceLeader();
    }
    finish();

    assertEquals(
        List.of(
            "migrate_to b", "migrate_from c", "stop b", "migrate_to c", "migrate_from b", "stop c"),
        actions("big"));
  }

  @Test
  void restartsACloneInstanceWhileAnotherOneStarts() {
    String clone = "primitive big Dummy; clone all big;";
    start(clone + ban("all", "b"), "start big");
    configure(clone);

    fail("big", "c");

    assertEquals(List.of("start b", "stop c", "start c"), actions("big"));
  }

  @Test
  void countsTheFailureOfASupersededActionOnce() {
    String resources = BIG + "property start-failure-is-fatal=false";
    start("", "start big");
    cluster
        .virtual
        .actualState()
        .arm(new AgentFault("big", "b", "start", ExitCode.ERROR, false, "", 1));
    configure(resources);
    fail("web", "c");

    finish();

    assertEquals(
        "1",
        NodeState.of(cluster.machine("b").state().cib(), "b").attribute("fail-count-big#start_0"));
  }

  @Test
  void nodeStopsAForgottenStartBeforeItLeaves() {
    String noProbes = "property enable-startup-probes=false;";
    start(noProbes, "start big");
    configure(noProbes + BIG);
    cluster.machine("a").step(new MemberInput.Outranked("the test"));
    cluster.run(10_000);

    configure(noProbes + BIG + ban("big", "b"));
    submit(new Command.SubmitEvent(new Event.HistoryCleared("big", null, false)));
    submit(new Command.SubmitEvent(new Event.ShutdownRequested("b")));
    finish();

    assertFalse(cluster.machine("b").up());
    assertEquals(Set.of(), cluster.machine("b").running());
  }

  @Test
  void appliesADateRuleDuringAStart() {
    start("", "start big");
    Instant due =
        Instant.ofEpochMilli(cluster.nowMs()).plusSeconds(20).truncatedTo(ChronoUnit.SECONDS);
    configure(BIG + "location closed web rule -inf: date gt \"" + due + "\"");

    cluster.run(22_000);

    assertEquals(Set.of(), cluster.nodesOf("web"));
  }
}
