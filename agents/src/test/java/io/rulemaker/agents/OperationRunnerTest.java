package io.rulemaker.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.ExecutionStatus;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event.OperationFinished;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.port.TaskTimer;
import io.rulemaker.fixtures.RetainedSize;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the local runner with simulated agents and a simulated clock. */
class OperationRunnerTest {
  private static final AgentId DUMMY = AgentId.parse("ocf:heartbeat:Dummy");

  private final List<String> called = new ArrayList<>();
  private final List<Consumer<OperationResult>> pending = new ArrayList<>();
  private final List<OperationFinished> reports = new ArrayList<>();
  private final PriorityQueue<Due> due = new PriorityQueue<>();
  private long now;
  private int actions;
  private final OperationRunner runner =
      new OperationRunner(
          (request, whenDone) -> {
            called.add(request.key());
            pending.add(whenDone);
          },
          new StartedResourceStore.InMemory(new HashMap<>()),
          PerformOperation::request,
          this::later,
          reports::add);

  private record Due(long at, Runnable task) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      return Long.compare(at, other.at);
    }
  }

  private TaskTimer.Timer later(long delayMs, Runnable task) {
    Due entry = new Due(now + delayMs, task);
    due.add(entry);
    return () -> due.remove(entry);
  }

  private void advance(long ms) {
    now += ms;
    while (!due.isEmpty() && due.peek().at() <= now) {
      due.poll().task().run();
    }
  }

  private void dispatch(String resource, String task, long intervalMs, Map<String, String> meta) {
    dispatch(1, resource, task, intervalMs, meta);
  }

  private void dispatch(
      long term, String resource, String task, long intervalMs, Map<String, String> meta) {
    OperationRequest request =
        new OperationRequest(resource, DUMMY, task, intervalMs, "n1", Map.of(), meta, 20_000, 0);
    runner.perform(
        new PerformOperation(new TransitionKey(++actions, 1, 0, "test"), term, "n1", request));
  }

  private void dispatchDelayed(String task) {
    var request = new OperationRequest("web", DUMMY, task, 0, "n1", Map.of(), Map.of(), 1, 5_000);
    runner.perform(
        new PerformOperation(new TransitionKey(++actions, 1, 0, "test"), 1, "n1", request));
  }

  @Test
  void monitorIsOverdueFromItsTimeoutUntilItsResult() {
    OverdueMonitors overdue = new OverdueMonitors(runner);
    dispatch("web", "monitor", 10_000, Map.of());
    pending.remove(0).accept(OperationResult.done(0));
    for (int second = 0; second <= 32; second++) {
      assertEquals(List.of(), overdue.check(), second + " s");
      advance(OverdueMonitors.CHECK_INTERVAL_MS);
    }
    assertEquals(List.of("web_monitor_10000"), overdue.check());
    pending.remove(0).accept(OperationResult.done(0));
    assertEquals(List.of(), overdue.check());
  }

  @Test
  void passesTermAndTransitionKeyToAgentButOmitsThemFromReport() {
    List<OperationRequest> seen = new ArrayList<>();
    OperationRunner marking =
        new OperationRunner(
            (request, whenDone) -> {
              seen.add(request);
              whenDone.accept(OperationResult.done(0));
            },
            new StartedResourceStore.InMemory(new HashMap<>()),
            AgentEnvironment::withActionIdentity,
            this::later,
            reports::add);
    OperationRequest request =
        new OperationRequest("web", DUMMY, "start", 0, "n1", Map.of(), Map.of(), 20_000, 0);
    marking.perform(new PerformOperation(new TransitionKey(3, 7, 0, "c"), 65, "n1", request));
    Map<String, String> environment = AgentEnvironment.ocf(AgentSettings.standard(), seen.get(0));
    assertEquals("65", environment.get("OCF_RESKEY_CRM_meta_term"));
    assertEquals("3:7:0:c", environment.get("OCF_RESKEY_CRM_meta_transition_key"));
    assertEquals(List.of(request), reports.stream().map(r -> r.request()).toList());
  }

  @ParameterizedTest
  @CsvSource({"start, monitor", "start, stop", "promote, demote", "migrate_from, monitor"})
  void rejectsDelayedActivationThatALaterOperationWouldOvertake(String delayed, String later) {
    dispatchDelayed(delayed);
    dispatch("web", later, 0, Map.of());
    pending.get(0).accept(OperationResult.done(0));
    advance(5_000);

    assertEquals(List.of("web_" + later + "_0"), called);
    assertEquals(
        List.of(ExecutionStatus.INVALID, ExecutionStatus.DONE),
        reports.stream().map(report -> report.result().status()).toList());
  }

  @Test
  void notificationAndMonitorLeaveADelayedActivationAlone() {
    dispatchDelayed("promote");
    dispatch("web", "notify", 0, Map.of());
    pending.get(0).accept(OperationResult.done(0));
    dispatch("web", "monitor", 10_000, Map.of());
    pending.get(1).accept(OperationResult.done(0));
    advance(5_000);

    assertEquals(List.of("web_notify_0", "web_monitor_10000", "web_promote_0"), called);
  }

  @Test
  void failsOperationWhenAgentCallThrows() {
    OperationRunner failing =
        new OperationRunner(
            (request, whenDone) -> {
              throw new IllegalStateException("no such thing");
            },
            new StartedResourceStore.InMemory(new HashMap<>()),
            PerformOperation::request,
            this::later,
            reports::add);
    OperationRequest request =
        new OperationRequest("web", DUMMY, "start", 0, "n1", Map.of(), Map.of(), 20_000, 0);
    failing.perform(new PerformOperation(new TransitionKey(3, 7, 0, "c"), 65, "n1", request));
    OperationResult result = reports.get(0).result();
    assertEquals(ExecutionStatus.ERROR, result.status());
    assertEquals("internal error: no such thing", result.exitReason());
  }

  private void answer(int exitCode) {
    pending.remove(0).accept(OperationResult.done(exitCode));
  }

  @Test
  void runsOneOperationAtATimePerResource() {
    dispatch("web", "stop", 0, Map.of());
    dispatch("web", "start", 0, Map.of());
    dispatch("db", "start", 0, Map.of());
    assertEquals(List.of("web_stop_0", "db_start_0"), called);
    answer(0);
    assertEquals(List.of("web_stop_0", "db_start_0", "web_start_0"), called);
    assertEquals("stop", reports.get(0).request().task());
  }

  @Test
  void reportsRecurringOperationInitiallyAndOnChange() {
    dispatch("web", "monitor", 10_000, Map.of());
    answer(0);
    advance(10_000);
    answer(0);
    advance(10_000);
    assertEquals(1, reports.size());
    answer(7);
    assertEquals(2, reports.size());
    assertEquals(7, reports.get(1).result().exitCode());
    advance(10_000);
    answer(7);
    assertEquals(2, reports.size());
  }

  @Test
  void reportsEveryFailureWhenRequested() {
    dispatch("web", "monitor", 10_000, Map.of(GraphAction.REPORT_ALL_FAILURES, "true"));
    answer(0);
    for (int exitCode : new int[] {0, 7, 7, 0, 0}) {
      advance(10_000);
      answer(exitCode);
    }
    assertEquals(
        List.of(0, 7, 7, 0), reports.stream().map(done -> done.result().exitCode()).toList());
  }

  @Test
  void stopWaitsOnlyForTheMonitorThatIsRunning() {
    dispatch("web", "monitor", 10_000, Map.of());
    answer(0);
    dispatch("web", "monitor", 20_000, Map.of());
    answer(0);
    called.clear();
    advance(20_000);

    dispatch("web", "stop", 0, Map.of());
    answer(0);

    assertEquals(List.of("web_monitor_10000", "web_stop_0"), called);
  }

  @Test
  void stopCancelsOnlyMonitorsOfSameResource() {
    dispatch("web", "monitor", 10_000, Map.of());
    answer(0);
    dispatch("db", "monitor", 10_000, Map.of());
    answer(0);
    dispatch("web", "stop", 0, Map.of());
    answer(0);
    called.clear();
    advance(60_000);
    assertEquals(List.of("db_monitor_10000"), called);
  }

  @Test
  void probeDoesNotCancelRecurringMonitor() {
    dispatch("web", "monitor", 10_000, Map.of());
    answer(0);
    dispatch("web", "monitor", 0, Map.of());
    answer(0);
    called.clear();
    advance(10_000);
    assertEquals(List.of("web_monitor_10000"), called);
  }

  @Test
  void cancelActionStopsRecurringOperation() {
    dispatch("web", "monitor", 10_000, Map.of());
    dispatch("web", "cancel", 10_000, Map.of("operation", "monitor"));
    assertEquals(ExecutionStatus.CANCELLED, reports.get(0).result().status());
    assertEquals("cancel", reports.get(1).request().task());
    answer(0);
    advance(60_000);
    assertEquals(List.of("web_monitor_10000"), called);
    assertEquals(2, reports.size());
  }

  /** The leader waits for the result of every action, including recurring ones. */
  @Test
  void reportsRecurringOperationCancelledBeforeFirstResult() {
    dispatch("web", "start", 0, Map.of());
    dispatch("web", "monitor", 10_000, Map.of());
    dispatch("web", "monitor", 10_000, Map.of()); // This request replaces the queued monitor.
    dispatch("web", "monitor", 20_000, Map.of());
    dispatch("web", "stop", 0, Map.of());
    answer(0);
    answer(0); // Complete the monitor that was queued before the stop.
    answer(0);
    answer(0);
    assertEquals(
        List.of(
            "web_monitor_10000 CANCELLED",
            "web_start_0 DONE",
            "web_monitor_10000 DONE",
            "web_monitor_20000 DONE",
            "web_stop_0 DONE"),
        answers());
    reports.clear();
    dispatch("web", "start", 0, Map.of());
    dispatch("web", "monitor", 10_000, Map.of());
    dispatch("web", "monitor", 20_000, Map.of());
    runner.cancelAll();
    answer(0);
    dispatch("db", "monitor", 10_000, Map.of());
    dispatch("db", "delete", 0, Map.of());
    assertEquals(
        List.of(
            "web_monitor_10000 CANCELLED",
            "web_monitor_20000 CANCELLED",
            "web_start_0 DONE",
            "db_monitor_10000 CANCELLED",
            "db_delete_0 DONE"),
        answers());
  }

  private List<String> answers() {
    return reports.stream()
        .map(report -> report.request().key() + " " + report.result().status())
        .toList();
  }

  @Test
  void repeatedMonitorRequestReplacesExistingMonitor() {
    dispatch("web", "monitor", 10_000, Map.of());
    answer(0);
    dispatch("web", "monitor", 10_000, Map.of());
    answer(0);
    called.clear();
    advance(10_000);
    assertEquals(1, called.size());
    assertEquals(2, reports.size());
  }

  @Test
  void rejectsActionFromDeposedLeader() {
    dispatch(2, "web", "start", 0, Map.of());
    dispatch(1, "db", "start", 0, Map.of());
    assertEquals(List.of("web_start_0"), called);
    assertEquals(ExecutionStatus.INVALID, reports.get(0).result().status());
    assertTrue(reports.get(0).result().exitReason().contains("current term is 2"));
  }

  @Test
  void rejectsActionsWhileNodeIsLeaving() {
    runner.refuse("the node is leaving");
    dispatch("web", "start", 0, Map.of());
    assertEquals(List.of(), called);
    assertEquals(ExecutionStatus.INVALID, reports.get(0).result().status());
  }

  @Test
  void rejectsQueuedActionsAfterLeaderChange() {
    dispatch("web", "stop", 0, Map.of());
    dispatch("web", "start", 0, Map.of());
    dispatch("web", "monitor", 10_000, Map.of());
    runner.advanceTerm(2);
    answer(0);
    assertEquals(List.of("web_stop_0"), called);
    assertEquals(
        List.of("stop", "start", "monitor"),
        reports.stream().map(report -> report.request().task()).toList());
    assertEquals(ExecutionStatus.INVALID, reports.get(1).result().status());
    assertEquals(ExecutionStatus.INVALID, reports.get(2).result().status());
  }

  @Test
  void continuesRecurringOperationAfterLeaderChange() {
    dispatch("web", "monitor", 10_000, Map.of());
    answer(0);
    runner.advanceTerm(2);
    advance(10_000);
    assertEquals(List.of("web_monitor_10000", "web_monitor_10000"), called);
  }

  @Test
  void retainsNothingForDeletedResources() {
    long before = retainedBytes();
    for (int i = 0; i < 10; i++) {
      dispatch("vm" + i, "start", 0, Map.of());
      answer(0);
      dispatch("vm" + i, "monitor", 10_000, Map.of());
      answer(0);
      dispatch("vm" + i, "stop", 0, Map.of());
      answer(0);
      dispatch("vm" + i, "delete", 0, Map.of());
    }
    assertEquals(before, retainedBytes());
  }

  private long retainedBytes() {
    return RetainedSize.of(runner, type -> type.getName().startsWith(getClass().getName()));
  }

  @Test
  void runsDelayedOperationAfterOneThatStartedInTheMeantime() {
    OperationRequest delayed =
        new OperationRequest("web", DUMMY, "stop", 0, "n1", Map.of(), Map.of(), 20_000, 500);
    runner.perform(new PerformOperation(new TransitionKey(9, 1, 0, "test"), 1, "n1", delayed));
    dispatch("web", "monitor", 0, Map.of());
    advance(500);
    assertEquals(List.of("web_monitor_0"), called);
    answer(0);
    assertEquals(List.of("web_monitor_0", "web_stop_0"), called);
  }

  /** The leader makes no decision while it waits for a result, and the delay can be hours. */
  @Test
  void confirmsDelayedMonitorAtOnceAndReportsItsLaterFailure() {
    OperationRequest monitor =
        new OperationRequest(
            "web", DUMMY, "monitor", 10_000, "n1", Map.of(), Map.of(), 20_000, 3_600_000);
    runner.perform(new PerformOperation(new TransitionKey(9, 1, 0, "test"), 1, "n1", monitor));
    assertEquals(List.of(0), reports.stream().map(each -> each.result().exitCode()).toList());
    assertEquals(List.of(), called);

    runner.advanceTerm(2);
    advance(3_600_000);
    answer(7);

    assertEquals(List.of(0, 7), reports.stream().map(each -> each.result().exitCode()).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"monitor", "start", "migrate_to"})
  void doesNotContinueWithNewDefinitionAfterLeaderChange(String task) {
    dispatch("web", "start", 0, Map.of());
    pending.remove(0).accept(OperationResult.done(0));
    var changed =
        new OperationRequest(
            "web", DUMMY, task, 0, "n1", Map.of("fake", "new"), Map.of(), 20_000, 0);
    runner.perform(new PerformOperation(new TransitionKey(2, 1, 0, "test"), 1, "n1", changed));
    runner.advanceTerm(2);
    pending.remove(0).accept(OperationResult.done(0));
    assertEquals(List.of(), pending);
    assertEquals(ExecutionStatus.INVALID, reports.get(1).result().status());
  }
}
