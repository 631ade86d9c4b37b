package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the controller handles deleted resources, cleanups and rejected actions. */
class CleanUpTest extends ControllerSteps {

  @Test
  void promotesNoInstanceUntilThePreviouslyPromotedOneIsProbed() {
    cluster(false);
    Element configuration = controller.cib().child("configuration").copy();
    Element db = configuration.child("resources").child("primitive");
    db.detach();
    Element clone = configuration.child("resources").add(new Element("clone").set("id", "dbs"));
    clone
        .add(new Element("meta_attributes").set("id", "c"))
        .add(new Element("nvpair").set("id", "c1").set("name", "promotable").set("value", "true"));
    clone.add(db);
    step(new Event.ConfigurationChanged(configuration, "db is promotable", "test"));
    step(new Event.AttributeChanged("n1", "master-db", "5", false));
    step(new Event.AttributeChanged("n2", "master-db", "10", false));
    run();

    List<Event> events =
        List.of(new Event.HistoryCleared("db", "n2", false), new Event.ShutdownRequested("n2"));
    open.addAll(controller.step(events, nowMs).of(PerformOperation.class));
    PerformOperation probe =
        open.stream().filter(action -> action.request().probes()).findFirst().orElseThrow();
    open.remove(probe);
    List<String> started = new ArrayList<>();
    while (!open.isEmpty()) {
      started.add(open.get(0).request().task());
      answer(open.get(0), expected(open.get(0)));
    }

    assertFalse(started.contains("promote"), started.toString());
    answer(probe, OperationResult.done(ExitCode.PROMOTED));
    assertEquals("n2", open("demote", "db").node());
  }

  /** A monitor's result has no start parameters, and is removed when the monitor is canceled. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resultOfARecurringMonitorDoesNotReplaceTheProbe(boolean rejoins) {
    cluster(false);
    while (!open.get(0).request().recurring()) {
      answer(open.get(0), expected(open.get(0)));
    }
    PerformOperation monitor = open.get(0);
    run();

    List<Event> events = new ArrayList<>();
    events.add(
        rejoins
            ? new Event.MembershipChanged("n1", List.of("n1"), List.of(), List.of(), true)
            : new Event.HistoryCleared("db", "n1", false));
    events.add(monitor.finished(OperationResult.done(ExitCode.OK)));
    open.addAll(controller.step(events, nowMs).of(PerformOperation.class));

    assertEquals(List.of(true), open.stream().map(it -> it.request().probes()).toList());
    answer(open.get(0), OperationResult.done(ExitCode.OK));
    run();
    parameter("state", "/run/db");
    assertEquals("n1", open("stop", "db").node());
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void startsResourceOnceTheParameterThatItsProbesRejectedIsFixed(int exitCode) {
    cluster(false);
    List.copyOf(open).forEach(probe -> answer(probe, OperationResult.done(exitCode)));
    assertEquals(List.of(), open);

    parameter("state", "/run/db");
    run();

    assertEquals(List.of("n1"), nodesWithMonitor());
  }

  /** Its entry would keep the resource banned, and a later stop would lift the ban unnoticed. */
  @ParameterizedTest
  @ValueSource(ints = {3, 4, 6})
  void clearingAFailureForgetsTheProbeThatBansTheResource(int exitCode) {
    cluster(false);
    answer(open.get(0), OperationResult.done(exitCode));
    OperationHistory history =
        new OperationHistory(
            controller.cib().descendants("lrm_rsc_op").stream()
                .filter(entry -> entry.id().equals("db_last_failure_0"))
                .findFirst()
                .orElseThrow()
                .parent()
                .copy());

    assertTrue(history.removeFailure());

    assertEquals(List.of(), history.entries());
  }

  @Test
  void cleanupClearsFailedProbeThatHasNoLastFailureEntry() {
    cluster(false);
    List.copyOf(open).forEach(probe -> answer(probe, OperationResult.done(ExitCode.NOT_INSTALLED)));
    controller
        .cib()
        .findAll(each -> "db_last_failure_0".equals(each.id()))
        .forEach(Element::detach);

    step(new Event.HistoryCleared(null, null, true));
    run();

    assertEquals(List.of("n1"), nodesWithMonitor());
  }

  @Test
  void refreshKeepsHistoryOfLostNodeUntilItIsFenced() {
    cluster(true);
    run();
    step(new Event.MembershipChanged("n2", List.of(), List.of("n1"), List.of(), true));

    step(new Event.HistoryCleared(null, null, false));

    assertTrue(status().contains("operation_key=\"db_start_0\""), status());
    assertEquals(
        List.of(true),
        NodeState.of(controller.cib(), "n2").operations("db").map(HistoryEntry::isPending).toList(),
        "n2 is probed again");
  }

  @Test
  void keepsPendingStopWhenStartDispatchedByEarlierLeaderFinishes() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    PerformOperation start = open("start", "db");
    run();
    step(new Event.ShutdownRequested(start.node()));
    PerformOperation stop = open("stop", "db");

    TransitionKey earlier = new TransitionKey(4, 1, 0, "an-earlier-leader");
    step(
        new Event.OperationFinished(
            earlier, start.node(), start.request(), OperationResult.done(0)));

    assertTrue(status().contains("-1:193;" + stop.key()), status());
  }

  @Test
  void keepsHistoryInOrderWhenUndeliveredMonitorIsRolledBack() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    PerformOperation start = open("start", "db");
    run();
    Element configuration = controller.cib().child("configuration").copy();
    Element db = configuration.child("resources").child("primitive");
    db.child("operations").child("op").set("timeout", "77s");
    step(new Event.ConfigurationChanged(configuration, "the timeout was changed", "test"));

    TransitionKey earlier = new TransitionKey(4, 1, 0, "an-earlier-leader");
    step(
        new Event.OperationFinished(
            earlier, start.node(), start.request(), OperationResult.done(0)));
    PerformOperation monitor = open("monitor", "db");
    controller.step(
        List.of(
            new Event.OperationFinished(
                monitor.key(), monitor.node(), monitor.request(), OperationResult.undelivered("")),
            new Event.AttributeChanged(start.node(), "maintenance", "true")),
        nowMs);

    assertTrue(callId("db_monitor_10000", start) < callId("db_last_0", start), status());
  }

  private long callId(String entry, PerformOperation start) {
    List<Element> entries = new ArrayList<>();
    controller.cib().child("status").walk(entries::add);
    return entries.stream()
        .filter(each -> entry.equals(each.id()) && start.node().equals(each.get("on_node")))
        .mapToLong(each -> Long.parseLong(each.get("call-id")))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void cleanupOfOneOperationClearsOnlyItsFailCount() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    String node = open("start", "db").node();
    run();

    step(new Event.FailureReported("db", node));
    assertEquals(node, open("stop", "db").node());
    run();
    step(new Event.AttributeChanged(node, "fail-count-db#monitor_10000", "1"));
    step(new Event.HistoryCleared("db", null, true, "start_0"));
    assertTrue(status().contains("fail-count-db#asyncmon_0"), status());
    assertTrue(status().contains("db_last_failure_0"), status());

    step(new Event.HistoryCleared("db", null, true, "asyncmon_0"));
    assertFalse(status().contains("asyncmon_0"), status());
    assertTrue(status().contains("fail-count-db#monitor_10000"), status());
  }

  @Test
  void cleanupOfFailedResourceTriggersProbe() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    answer(open("start", "db"), OperationResult.done(1));
    run();
    step(new Event.HistoryCleared("db", null, true));
    assertFalse(status().contains("fail-count"));
    assertEquals("monitor", open.get(0).request().task());
    run();
    assertTrue(controller.idle());
  }

  @Test
  void probesNewAgentOnAllNodesAfterTheOldHistoryIsDeleted() {
    cluster(false);
    run();
    Element configuration = controller.cib().child("configuration").copy();
    configuration.child("resources").children("primitive").get(0).set("type", "Other");
    step(new Event.ConfigurationChanged(configuration, "the type was changed", "the test"));
    run();

    for (NodeState node : NodeState.all(controller.cib())) {
      assertEquals(
          List.of("Other"),
          node.histories().stream().map(history -> history.agent().type()).toList(),
          node.name());
    }
  }

  /** Regression test: a rejected stop was permanently recorded as failed. */
  @Test
  void doesNotRecordRejectedActionAsFailure() {
    cluster(true);
    run();
    step(new Event.AttributeChanged("n1", "standby", "on"));
    PerformOperation stop = open("stop", "db");
    open.clear();
    Effects own =
        step(new Event.OperationFinished(stop.key(), stop.node(), stop.request(), refused()));
    assertEquals(List.of(), own.of(Effect.FenceNode.class));
    assertEquals(
        List.of(), own.of(PerformOperation.class), "a retry would be rejected indefinitely");
    TransitionKey older = new TransitionKey(1, 1, 0, "an-earlier-leader");
    Effects foreign =
        step(new Event.OperationFinished(older, stop.node(), stop.request(), refused()));
    assertEquals(List.of(), foreign.of(Effect.FenceNode.class));
    assertFalse(status().contains("last_failure"), status());
    assertFalse(status().contains("fail-count"), status());
    assertTrue(
        foreign.of(PerformOperation.class).stream()
            .anyMatch(action -> action.request().key().equals("db_monitor_0")),
        "the resource is probed: " + foreign.of(PerformOperation.class));
  }

  /** Regression test: a cleared failure reappeared and was cleared again in an endless loop. */
  @Test
  void undeliveredStopDoesNotRestoreClearedFailure() {
    cluster(false);
    answer(open.get(0), OperationResult.done(1));
    parameter("state", "/run/other");
    answer(open.get(0), expected(open.get(0)));
    answer(open("stop", "db"), OperationResult.undelivered("something else happened"));
    Effects again = answer(open("stop", "db"), OperationResult.undelivered("the same"));
    assertEquals(List.of(), again.of(Effect.Decided.class));
    assertFalse(status().contains("last_failure"), status());
  }
}
