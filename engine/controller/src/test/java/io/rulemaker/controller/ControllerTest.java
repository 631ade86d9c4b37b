package io.rulemaker.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.port.FencingResult;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.transition.ActionHead;
import io.rulemaker.scheduler.transition.TransitionGraph;
import io.rulemaker.scheduler.transition.TransitionGraph.Synapse;
import io.rulemaker.scheduler.transition.TransitionRun.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the controller on a cluster with two nodes and one resource. */
class ControllerTest extends ControllerSteps {

  @Test
  void becomesIdleAfterProbingStartingAndMonitoringResource() {
    cluster(false);
    assertEquals(2, open.size());
    assertTrue(open.stream().allMatch(action -> action.request().task().equals("monitor")));
    assertTrue(open.stream().allMatch(action -> action.term() == 7));
    run();
    assertTrue(controller.idle());
    assertTrue(status().contains("id=\"db_last_0\" operation_key=\"db_start_0\""), status());
    assertTrue(status().contains("id=\"db_monitor_10000\""));
  }

  /** A compromised executor can guess the key of an action that runs on another node. */
  @Test
  void resultFromAnotherNodeDoesNotCompleteAction() {
    cluster(false);
    PerformOperation probe = open.get(0);
    PerformOperation other = open.get(1);

    step(new Event.OperationFinished(probe.key(), other.node(), other.request(), expected(other)));

    assertTrue(controller.isAwaitingResult(probe.key()));
  }

  @Test
  void recordsOperationAsPendingUntilItCompletes() {
    cluster(false);
    assertTrue(status().contains("op-status=\"-1\""));
    assertTrue(status().contains("rc-code=\"193\""));
    run();
    assertFalse(status().contains("op-status=\"-1\""));
  }

  @Test
  void replansWhenProbeFindsRunningResource() {
    cluster(false);
    PerformOperation probe =
        open.stream().filter(action -> action.node().equals("n2")).findFirst().orElseThrow();
    answer(probe, OperationResult.done(0));
    Effects effects = answer(open.get(0), expected(open.get(0)));
    assertEquals(
        List.of("db: probe on n2 returned 'OK'"), effects.of(Effect.Decided.class).get(0).causes());
    run();
    assertFalse(status().contains("db_start_0"), "a running resource is not started again");
    assertFalse(
        status().contains("fail-count"), "a probe that reports the actual state is not a failure");
  }

  @Test
  void failedStartMovesResourceToOtherNode() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    PerformOperation start = open("start", "db");
    answer(start, OperationResult.done(1));
    assertTrue(status().contains("name=\"fail-count-db#start_0\" value=\"INFINITY\""));
    run();
    assertTrue(controller.idle());
    assertTrue(status().contains("id=\"db_last_failure_0\""));
    String other = start.node().equals("n1") ? "n2" : "n1";
    assertEquals(List.of(other), nodesWithMonitor());
  }

  @Test
  void recoversResourceAfterRecurringMonitorFails() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    answer(open("start", "db"), OperationResult.done(0));
    PerformOperation monitor = open("monitor", "db");
    run();
    Effects effects = answer(monitor, OperationResult.done(7));
    assertEquals(
        List.of("db: monitor on n1 returned 'Not running'"),
        effects.of(Effect.Decided.class).get(0).causes());
    assertTrue(status().contains("name=\"fail-count-db#monitor_10000\" value=\"1\""));
    assertEquals("stop", open.get(0).request().task());
    run();
    assertTrue(controller.idle());
  }

  /**
   * Regression test: executors report only changed results, so an expired failure was never
   * reported again.
   */
  @Test
  void reschedulesMonitorIfFailureExpiresBeforeRecovery() {
    cluster(false);
    run();
    String node = nodesWithMonitor().get(0);
    String other = node.equals("n1") ? "n2" : "n1";
    step(new Event.HistoryCleared("db", other, false));
    PerformOperation probe = open("monitor", "db");
    PerformOperation series =
        new PerformOperation(new TransitionKey(1, 1, 0, "another"), 7, node, monitorRequest(node));
    // The monitor fails while the probe on the other node is still pending.
    answer(series, OperationResult.done(7));
    nowMs += 61_000;
    answer(probe, expected(probe));
    PerformOperation reissued = open("monitor", "db");
    assertEquals(node, reissued.node());
    assertTrue(reissued.request().recurring());
    answer(reissued, OperationResult.done(7));
    assertEquals("stop", open.get(0).request().task());
    run();
    assertTrue(controller.idle());
    assertEquals(1, nodesWithMonitor().size());
  }

  @Test
  void cancelledMonitorTriggersNoDecision() {
    cluster(false);
    run();
    PerformOperation old =
        new PerformOperation(new TransitionKey(1, 1, 0, "another"), 7, "n1", monitorRequest("n1"));
    OperationResult cancelled = OperationResult.failed(193, ExecutionStatus.CANCELLED, "");
    assertEquals(List.of(), answer(old, cancelled).of(Effect.Decided.class));
  }

  private static OperationRequest monitorRequest(String node) {
    return new OperationRequest(
        "db",
        AgentId.parse("ocf:heartbeat:Dummy"),
        "monitor",
        10_000,
        node,
        Map.of(),
        Map.of(),
        20_000,
        0);
  }

  @Test
  void delaysFailoverUntilLostNodeIsFenced() {
    cluster(true);
    run();
    String node = nodesWithMonitor().get(0);
    String other = node.equals("n1") ? "n2" : "n1";
    Effects effects =
        step(new Event.MembershipChanged(other, List.of(), List.of(node), List.of(), true));
    assertEquals(node, effects.of(Effect.FenceNode.class).get(0).request().target());
    run();
    assertFalse(nodesWithMonitor().contains(other));
    step(
        new Event.FencingFinished(
            effects.of(Effect.FenceNode.class).get(0).key(),
            effects.of(Effect.FenceNode.class).get(0).request(),
            new FencingResult(FencingResult.Outcome.DONE, "", "power")));
    run();
    assertEquals(List.of(other), nodesWithMonitor());
    assertTrue(controller.idle());
  }

  @Test
  void doesNotRetryFencingWithoutDeviceUntilNextEvent() {
    cluster(true);
    run();
    Effects effects = step(lost("n2"));
    run();
    Effects failed =
        step(
            new Event.FencingFinished(
                effects.of(Effect.FenceNode.class).get(0).key(),
                effects.of(Effect.FenceNode.class).get(0).request(),
                new FencingResult(FencingResult.Outcome.NO_DEVICE, "none", null)));
    assertEquals(List.of(), failed.of(Effect.Decided.class));
    assertTrue(controller.idle());
    assertEquals(
        1, step(new Event.AttributeChanged("n1", "x", "1")).of(Effect.FenceNode.class).size());
  }

  @Test
  void finishesIndependentActionsAfterGivingUpFencing() {
    cluster(true);
    Element configuration = controller.cib().child("configuration").copy();
    Element db = configuration.child("resources").children("primitive").get(0);
    db.child("meta_attributes").addPair("requires", "requires", "quorum");
    step(new Event.ConfigurationChanged(configuration, "db does not wait for fencing", null));
    run();
    String node = nodesWithMonitor().get(0);
    Effect.FenceNode first =
        step(lost(node.equals("n1") ? "n2" : "n1")).of(Effect.FenceNode.class).get(0);
    run();
    parameter("port", "1");
    nowMs += 2_000; // The next decision does not wait for the stop.
    FencingResult noDevice = new FencingResult(FencingResult.Outcome.NO_DEVICE, "none", null);
    Effect.SetTimer pause =
        step(new Event.FencingFinished(first.key(), first.request(), noDevice))
            .of(Effect.SetTimer.class)
            .get(0);
    Effect.FenceNode second =
        step(new Event.TimerFired(pause.timer())).of(Effect.FenceNode.class).get(0);

    step(new Event.FencingFinished(second.key(), second.request(), noDevice));
    answer(open("stop", "db"), OperationResult.done(0));

    assertEquals(node, open("start", "db").node());
  }

  @Test
  void doesNotWaitForActionsOnLostNode() {
    cluster(false);
    assertFalse(controller.idle());
    step(lost("n2"));
    open.removeIf(action -> action.node().equals("n2"));
    run();
    assertTrue(controller.idle());
    assertEquals(List.of("n1"), nodesWithMonitor());
  }

  @Test
  void recordsUnansweredActionAsTimedOut() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    PerformOperation start = open("start", "db");
    open.remove(start);
    step(
        new Event.TimerFired(
            new ControllerTimer(
                ControllerTimer.Kind.ACTION, 6, start.key().transition(), start.key().action())));
    assertFalse(status().contains("db_last_failure_0"), "a timer of an earlier leader is ignored");
    step(
        new Event.TimerFired(
            new ControllerTimer(
                ControllerTimer.Kind.ACTION, 7, start.key().transition(), start.key().action())));
    assertTrue(status().contains("op-status=\"2\""), "the action is recorded as timed out");
    assertTrue(status().contains("no response from n1"));
  }

  @Test
  void configurationChangeIsDecidedAtOnceAndAgainAfterTheRunningActions() {
    cluster(false);
    CibVersion before = CibVersion.of(controller.cib());
    Element configuration = controller.cib().child("configuration").copy();
    Effects effects = step(new Event.ConfigurationChanged(configuration, "something new", "root"));
    assertEquals(before.epoch() + 1, CibVersion.of(controller.cib()).epoch());
    assertEquals(Outcome.ABORTED, effects.of(Effect.TransitionEnded.class).get(0).outcome());
    assertEquals(List.of("something new"), effects.of(Effect.Decided.class).get(0).causes());
    assertEquals(List.of(), effects.of(PerformOperation.class), "the start waits for the probes");
    answer(open.get(0), expected(open.get(0)));
    Effects last = answer(open.get(0), expected(open.get(0)));
    assertEquals(List.of("a running action ended"), last.of(Effect.Decided.class).get(0).causes());
    assertEquals(List.of(open("start", "db")), last.of(PerformOperation.class));
  }

  /** A new leader starts from the stored configuration, which describes its last change. */
  @Test
  void configurationChangeDropsTheDescriptionOfAnEarlierOne() {
    cluster(false);
    List<String> names = List.of("update-reason", "update-kind", "update-subject");
    names.forEach(name -> controller.cib().set(name, "earlier"));
    Element configuration = controller.cib().child("configuration").copy();

    step(new Event.ConfigurationChanged(configuration, "something new", "root"));

    assertEquals(List.of(), names.stream().filter(controller.cib()::has).toList());
  }

  @Test
  void permitsNodeToLeaveAfterShutdownRequest() {
    cluster(false);
    run();
    String node = nodesWithMonitor().get(0);
    List<Effect.LetLeave> leaves =
        new ArrayList<>(step(new Event.ShutdownRequested(node)).of(Effect.LetLeave.class));
    while (!open.isEmpty()) {
      leaves.addAll(answer(open.get(0), expected(open.get(0))).of(Effect.LetLeave.class));
    }
    assertEquals(1, leaves.size());
    assertEquals(node, leaves.get(0).node());
    assertFalse(
        step(new Event.AttributeChanged(node, "x", "1")).of(Effect.Decided.class).size() > 0,
        "reports from a leaving node are ignored");
  }

  @Test
  void storesPrivateAttributeWithoutTriggeringDecision() {
    Deque<Decision> made = new ArrayDeque<>();
    cluster(
        false,
        snapshot -> {
          made.push(new Scheduler(PolicySet.builtIn()).schedule(snapshot));
          return made.peek();
        });
    run();
    Effects quiet = step(new Event.AttributeChanged("n1", "lsn", "7", true));
    assertEquals(List.of(), quiet.of(Effect.Decided.class));
    assertTrue(controller.idle());
    assertEquals(
        1, step(new Event.AttributeChanged("n1", "x", "1")).of(Effect.Decided.class).size());
    assertEquals("1", made.peek().cluster().nodes.get(0).attribute("x"));
    assertNull(made.peek().cluster().nodes.get(0).attribute("lsn"));
    assertTrue(CibWriter.write(controller.cib()).contains("name=\"lsn\" value=\"7\""));
  }

  /** About one in forty random clusters produces a transition with a dependency cycle. */
  @Test
  void replansOnceAfterTransitionWithCycle() {
    assertEquals(2, decisions(1));
    assertTrue(status().contains("db_monitor_10000"), status());
  }

  @Test
  void stopsReplanningIfCycleRecurs() {
    assertEquals(2, decisions(9));
    assertFalse(status().contains("db_start_0"), status());
  }

  /**
   * Runs the cluster with a dependency cycle injected into its first {@code circular} decisions,
   * and returns the total number of decisions.
   */
  private int decisions(int circular) {
    List<Decision> made = new ArrayList<>();
    Scheduler scheduler = new Scheduler(PolicySet.builtIn());
    cluster(
        false,
        snapshot -> {
          Decision next = scheduler.schedule(snapshot);
          made.add(made.size() < circular ? startsWaitForThemselves(next) : next);
          return made.get(made.size() - 1);
        });
    run();
    return made.size();
  }

  private static Decision startsWaitForThemselves(Decision decision) {
    List<Synapse> synapses = new ArrayList<>();
    for (Synapse each : decision.graph().synapses()) {
      List<ActionHead> inputs = new ArrayList<>(each.inputs());
      if (each.action().is(Task.START)) {
        inputs.add(each.action().head());
      }
      synapses.add(new Synapse(each.priority(), each.action(), inputs));
    }
    TransitionGraph graph = new TransitionGraph(decision.graph().options(), synapses);
    return new Decision(decision.cluster(), graph, decision.summary());
  }

  @Test
  void sameEventsProduceSameCib() {
    cluster(false);
    run();
    String first = CibWriter.write(controller.cib());
    nowMs = 1_767_225_600_000L;
    cluster(false);
    run();
    assertEquals(first, CibWriter.write(controller.cib()));
  }

  /** The pending entry is all that tells a new leader about a start in progress. */
  @Test
  void recordsPendingStartEvenIfRecordPendingIsFalse() {
    cluster(false);
    run();
    Element configuration = controller.cib().child("configuration").copy();
    Element defaults = configuration.add(new Element("op_defaults")).add("meta_attributes", "d");
    defaults.addPair("d1", "record-pending", "false");
    step(new Event.ConfigurationChanged(configuration, "a default was set", null));
    run();

    step(lost("n1"));

    assertTrue(status().contains("-1:193;" + open("start", "db").key()), status());
  }

  @Test
  void rejectedMonitorKeepsHistoryOfItsResource() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    answer(open("start", "db"), OperationResult.done(0));

    answer(open("monitor", "db"), refused());

    assertTrue(status().contains("db_start_0"), status());
    assertFalse(status().contains("db_monitor_10000"), status());
  }

  @Test
  void probeDoesNotReviveMonitorThatDemoteHasEnded() {
    cluster(false);
    run();
    reportOnN1("promote", 0, 0);
    reportOnN1("monitor", 11_000, 8);
    reportOnN1("demote", 0, 0);

    reportOnN1("monitor", 0, 0);

    assertFalse(status().contains("db_monitor_11000"), status());
  }

  /** Reports the expected result of an operation on db that no transition has requested. */
  private void reportOnN1(String task, long intervalMs, int exitCode) {
    AgentId agent = AgentId.parse("ocf:heartbeat:Dummy");
    step(
        new Event.OperationFinished(
            new TransitionKey(1, 0, exitCode, "earlier"),
            "n1",
            new OperationRequest("db", agent, task, intervalMs, "n1", Map.of(), Map.of(), 1, 0),
            OperationResult.done(exitCode)));
  }

  @Test
  void probesResourceIfResultOfEarlierActionNeverArrives() {
    cluster(false);
    answer(open.get(0), expected(open.get(0)));
    answer(open.get(0), expected(open.get(0)));
    String node = open("start", "db").node();
    Element retained = NodeState.of(controller.cib(), node).xml().copy();
    open.clear();

    Effects rejoined =
        step(
            new Event.MembershipChanged(
                "n1", List.of(node), List.of(), List.of(), true, List.of(retained)));
    assertEquals(List.of(), open, "the monitor waits for the start");

    step(new Event.TimerFired(rejoined.of(Effect.SetTimer.class).get(0).timer()));
    assertTrue(open("monitor", "db").request().probes());
  }

  @Test
  void repeatsPermissionToLeaveIfShutdownIsCanceledTooLate() {
    cluster(true);
    run();
    step(new Event.ShutdownRequested("n2"));
    run();
    step(new Event.AttributeChanged("n2", "shutdown", null));
    assertEquals(1, step(new Event.PoliciesChanged()).of(Effect.LetLeave.class).size());
  }
}
