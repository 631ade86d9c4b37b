package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Event;
import io.rulemaker.simulator.AgentFault;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that what a decision had to hold back, or could not know, is not lost. */
class HeldActionsTest extends RunningActionSteps {
  private static final String FS = "primitive fs Dummy; location fs-home fs 100: b;";
  private static final String DB = "primitive db Dummy; location db-home db 100: b;";
  private static final String STORE = "primitive store Dummy; clone stores store meta notify=true;";
  private static final String BY_CAPACITY = "property placement-strategy=utilization;";

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void prerequisiteOutlastsTheStopOfADeletedResource(boolean newLeader) {
    start(FS + DB + "order o Mandatory: fs db", "stop db");
    configure(FS);
    if (newLeader) {
      replaceLeader();
    }

    configure(FS + ban("fs", "a", "b", "c"));

    assertEquals(List.of(), actions("fs"));
    finish();
    assertEquals(List.of("stop b"), actions("fs"));
  }

  @Test
  void prerequisiteOutlastsADeletedResourceThatIsRefreshed() {
    String app = "primitive app Dummy; location app-home app 100: b;";
    start(FS + DB + app + "order o Mandatory: fs db app", "stop app");
    configure(FS + ban("fs", "a", "b", "c"));
    submit(new Command.SubmitEvent(new Event.HistoryCleared(null, null, false)));
    cluster.run(5_000);

    assertEquals(List.of(), actions("fs"));
    assertEquals(List.of(), actions("db"));
    finish();
    assertEquals(List.of("stop b"), actions("fs"));
  }

  @Test
  void prerequisiteOutlastsADeletedResourceThatWasStillStarting() {
    String order = "order o Mandatory: fs db;";
    start(FS + DB + order + ban("db", "a", "b", "c"), "start db");
    configure(FS + DB + order);
    configure(FS + ban("fs", "a", "b", "c"));
    cluster.virtual.faultRates().extraMs = request -> request.resource().equals("db") ? 5_000 : 0;

    cluster.until(() -> actions("db").contains("stop b"));

    assertEquals(List.of(), actions("fs"));
  }

  @Test
  void prerequisiteOutlastsTheFencingOfADeletedResource() {
    String fs = FS.replace(": b", ": a");
    start(fs + DB + "order o Mandatory: fs db", "");
    cluster.fencingMs = 20_000;
    cluster
        .virtual
        .actualState()
        .arm(new AgentFault("db", "b", "stop", ExitCode.ERROR, false, "a fault", 1));

    configure(fs + ban("fs", "a", "b", "c"));

    assertEquals(List.of(), actions("fs"));
    finish();
    assertEquals(List.of("stop a"), actions("fs"));
  }

  @Test
  void resourcesThatAreDeletedTogetherStopInOrder() {
    start(FS + DB + "group service fs db", "stop db");

    configure("");

    assertEquals(List.of(), actions("fs"));
    finish();
    assertEquals("stop b", actions("fs").get(0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void dependentRestartsAfterItsPrerequisiteHasFailedOver(boolean newLeader) {
    String all =
        BIG
            + "primitive app Dummy; location app-home app 100: b; order o1 Mandatory: big app;"
            + "order o2 Mandatory: web app; rsc_defaults resource-stickiness=1000;";
    start(all, "migrate_to big");
    configure(all + ban("big", "b", "c"));

    cluster.machine("c").powerOff();
    cluster.run(5_000);
    cluster.machine("c").start();
    cluster.run(5_000);
    assertEquals(List.of(), actions("app"));
    assertEquals(1, cluster.nodesOf("web").size());
    if (newLeader) {
      cluster.machine("a").step(new MemberInput.Outranked("the test asks for another leader"));
    }

    finish();
    assertEquals(List.of("stop b", "start b"), actions("app"));
  }

  private List<String> postNotifications(String task) {
    return cluster.performed.stream()
        .map(Effect.PerformOperation::request)
        .filter(
            each ->
                "post".equals(each.meta().get("notify_type"))
                    && task.equals(each.meta().get("notify_operation")))
        .filter(each -> each.is(Task.NOTIFY))
        .map(each -> each.node() + " of " + each.meta().get("notify_" + task + "_uname"))
        .sorted()
        .toList();
  }

  @Test
  void instancesAreNotifiedOfAFencingThatAnOperatorRequested() {
    start(STORE, "");

    submit(new Command.FenceNow("c", "off"));
    finish();

    assertEquals(List.of("a of c", "b of c"), postNotifications("stop"));
  }

  @Test
  void instancesAreNotifiedOfAStopThatEndedUnderTheNextLeader() {
    start(STORE, "stop store");
    configure(STORE + ban("stores", "c"));

    cluster.machine("a").step(new MemberInput.Outranked("the test asks for another leader"));
    finish();

    assertEquals(List.of("a of c", "b of c"), postNotifications("stop"));
  }

  private static String consumer(String id, String meta, String home) {
    return "primitive %1$s Dummy %2$s utilization memory=1; location %1$s-home %1$s 100: %3$s;"
        .formatted(id, meta, home);
  }

  @Test
  void dependentDoesNotDisplaceItsOwnPrerequisite() {
    String resources =
        consumer("fs", "", "b")
            + ban("fs", "a", "c")
            + consumer("app", "", "b")
            + "order o Mandatory: fs app;"
            + BY_CAPACITY;
    start(resources, "");
    configure(resources.replace("app Dummy", "app Dummy meta priority=10"));
    finish();

    assertEquals(List.of(), actions("fs"));
    assertEquals(List.of(), actions("app"));
  }

  @Test
  void startWaitsForAProbeThatMayFindAnotherUserOfItsNode() {
    String big =
        consumer("big", "", "b")
            + ban("big", "a", "c")
            + BY_CAPACITY
            + "rsc_defaults resource-stickiness=1000;";
    String app = consumer("app", "meta priority=-1", "b") + ban("app", "a", "c");
    start(big + app, "monitor big");

    submit(new Command.SubmitEvent(new Event.HistoryCleared("big", null, false)));
    configure(big + app + ban("big", "b"));

    assertEquals(List.of(), actions("app"));
    finish();
    assertEquals(List.of("start b"), actions("app"));
  }

  @Test
  void startWaitsForADeletedUserOfItsNode() {
    String app = consumer("app", "meta priority=-1", "b") + ban("app", "a", "c") + BY_CAPACITY;
    start(app + consumer("big", "", "b"), "stop big");

    configure(app);

    assertEquals(List.of(), actions("app"));
    finish();
    assertEquals(List.of("start b"), actions("app"));
  }

  @Test
  void migrationWaitsForTheGuestThatLeavesItsTarget() {
    String guests =
        consumer("big", "meta allow-migrate=true", "b")
            + consumer("app", "meta allow-migrate=true", "a")
            + BY_CAPACITY;
    start(guests, "migrate_to big");

    configure(guests + ban("big", "a", "b") + ban("app", "a", "c"));

    assertEquals(List.of(), actions("app"));
    finish();
    assertEquals(List.of("migrate_to a", "migrate_from b", "stop a"), actions("app"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void guestWithNewParametersRestartsInsteadOfMigrating(boolean standby) {
    start(BIG, "");
    Element cib =
        cib(BIG.replace("meta", "params image=new meta") + (standby ? "" : ban("big", "a", "b")));
    ConfigurationEdit edit = new ConfigurationEdit(cib);
    assertDoesNotThrow(() -> edit.nodeAttribute("b", "standby", standby ? "on" : "off"));

    submit(new Command.ChangeConfiguration(null, edit.result(), "a change", "test"));
    finish();

    assertEquals(
        List.of("stop", "start"),
        actions("big").stream().map(each -> each.split(" ", -1)[0]).toList());
  }

  @Test
  void dependentThatMigratesStillRestartsAfterItsPrerequisite() {
    String all =
        BIG
            + APP
            + "order o1 Mandatory: big app; order o2 Mandatory: web app;"
            + "rsc_defaults resource-stickiness=1000;";
    start(all, "migrate_to big");
    configure(all + ban("big", "b", "c"));
    cluster.machine("c").powerOff();
    cluster.run(5_000);
    cluster.machine("c").start();
    cluster.run(5_000);

    configure(all + ban("big", "b", "c") + ban("app", "b", "c"));
    finish();

    List<String> actions = actions("app");
    assertEquals("start a", actions.get(actions.size() - 1), actions::toString);
  }

  @Test
  void failedFencingPausesEvenIfADecisionWasMadeMeanwhile() {
    start(DB, "");
    cluster.fencingMs = 10_000;
    cluster.fencingWorks(false);
    cluster.machine("c").powerOff();
    cluster.until(() -> !cluster.fenced.isEmpty());

    configure(DB + FS);
    cluster.until(() -> cluster.machine("a").state().settled());

    assertEquals(2, cluster.fenced.size(), "each of the two fencers has tried once");
    cluster.run(3_000);
    assertEquals(3, cluster.fenced.size());
  }

  @Test
  void refreshDoesNotRestartADependent() {
    start(FS + DB + "group service fs db; order o Mandatory: service web", "monitor fs");

    submit(new Command.SubmitEvent(new Event.HistoryCleared("fs", null, false)));
    finish();

    assertEquals(List.of(), actions("web"));
  }

  @Test
  void guestMigratesAfterItsPrerequisiteDespiteAnotherDecision() {
    String both = BIG + APP + "order o Mandatory: big app;";
    String moved = both + ban("big", "a", "b") + ban("app", "a", "b");
    start(both, "migrate_to big");
    configure(moved);

    configure(moved + DB);
    finish();

    assertEquals(List.of("migrate_to b", "migrate_from c", "stop b"), actions("app"));
  }

  @Test
  void hostIsFencedOnlyAfterItsGuestHasLeft() {
    start(BIG + DB, "migrate_to big");
    configure(BIG + DB + ban("big", "a", "b"));
    cluster
        .virtual
        .actualState()
        .arm(new AgentFault("db", "b", "stop", ExitCode.ERROR, false, "a fault", 1));

    fail("db", "b");

    assertEquals(List.of(), cluster.fenced);
    cluster.run(SLOW_MS);
    assertEquals(1, cluster.fenced.size());
  }
}
