package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.AgentId;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.port.OperationResult;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.MemberMessage.RegisterExecutor;
import io.rulemaker.membership.MemberMessage.Report;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that a compromised executor cannot force elections or enlarge the status without limit. */
class ExecutorLimitsTest {
  private final ScriptedCluster cluster = ExecutorNodeTest.cluster(false);
  private final Machine leader = cluster.machine("a");

  @Test
  void registeredExecutorCannotForceElection() {
    long term = leader.state().term();
    for (int i = 1; i <= 5; i++) {
      Message claim =
          new RegisterExecutor(
              term + 1_000 * i, "x#" + i, false, 0, List.of(), List.of(), List.of());
      leader.step(new MemberInput.MessageReceived("x", claim));
      cluster.run(ScriptedCluster.LEASE_MS);
    }

    assertEquals(term, leader.state().term());
  }

  @Test
  void restartingLeaderAdmitsExecutorWithImplausibleTerm() {
    Machine executor = cluster.machine("x");
    executor.powerOff();
    executor.disk(executor.disk().withPromise(1_000_000));
    executor.start();
    cluster.run(ScriptedCluster.ISOLATION_TIMEOUT_MS + 5 * ScriptedCluster.LEASE_MS);
    assertTrue(leader.state().notes().toString().contains("restart the service on the leader"));

    leader.ask(new Command.SubmitEvent(new Event.ShutdownRequested("a")));
    cluster.until(() -> !leader.up());
    leader.start();
    cluster.settle();

    assertInstanceOf(Reply.State.class, executor.answer(new Command.Query()));
  }

  @Test
  void limitsTransientAttributes() {
    String large = "v".repeat(100 << 10);
    assertInstanceOf(Reply.Done.class, set("first", large));
    assertInstanceOf(Reply.Done.class, set("second", large));

    assertTrue(set("third", large).isRefused(Reply.Kind.DENIED));
    cluster
        .machine("x")
        .step(new MemberInput.LocalEvent(new Event.AttributeChanged("x", "third", large)));
    cluster.settle();
    assertFalse(ScriptedCluster.text(leader.state().cib()).contains("third"));

    set("first", null);
    set("third", large);
    assertTrue(ScriptedCluster.text(leader.state().cib()).contains("third"));
  }

  @Test
  void rejectsInvalidResourceNameBeforeItReachesTheLeader() {
    assertThrows(
        IllegalArgumentException.class,
        () -> new RegisterExecutor(64, "x#9", false, 0, List.of(), List.of(""), List.of()));
  }

  @Test
  void appliesAttributeLimitWithinRegistration() {
    register(1_000, i -> new Event.AttributeChanged("x", "a" + i, "v".repeat(1_000)));

    assertEquals(237, count("nvpair"));
  }

  @Test
  void admitsExecutorWithLongBacklogAndProcessesItInParts() {
    IntFunction<Event> event = i -> new Event.AttributeChanged("x", "a" + i, "v");
    register(2_001, event);
    assertEquals(2_000, count("nvpair"));

    leader.step(
        new MemberInput.MessageReceived("x", new Report("x#9", 2_001, event.apply(2_001), null)));
    cluster.until(() -> count("nvpair") == 2_001);
  }

  @Test
  void ignoresRegistrationWithInventedResources() {
    List<String> busy = IntStream.range(0, 3_000).mapToObj(i -> "r" + i).toList();
    Message request =
        new RegisterExecutor(leader.state().term(), "x#9", false, 0, List.of(), busy, List.of());

    leader.step(new MemberInput.MessageReceived("x", request));

    assertTrue(leader.state().notes().toString().contains("far more resources"));
  }

  @Test
  void recordsMonitorFailureAboveHistoryLimit() {
    cluster.machine("x").stall(true);
    List<Event> known = List.of(result("start", 0, 0), result("monitor", 10_000, 0));
    register(402, i -> i <= 2 ? known.get(i - 1) : inventedStart(i));
    cluster.run(100);

    leader.step(
        new MemberInput.MessageReceived(
            "x", new Report("x#9", 403, result("monitor", 10_000, 1), null)));
    cluster.run(100);

    assertTrue(ScriptedCluster.text(leader.state().cib()).contains("known_last_failure_0"));
  }

  private static Event result(String task, long intervalMs, int exitCode) {
    AgentId agent = AgentId.parse("ocf:heartbeat:Dummy");
    OperationRequest request =
        new OperationRequest("known", agent, task, intervalMs, "x", Map.of(), Map.of(), 1, 0);
    return new Event.OperationFinished(
        new TransitionKey(1, 1, 0, "c"), "x", request, OperationResult.done(exitCode));
  }

  @Test
  void limitsHistoriesOfInventedResources() {
    cluster.machine("x").stall(true); // It does not stop the orphans, so their histories remain.
    register(400, ExecutorLimitsTest::inventedStart);
    cluster.run(100);
    int before = count("lrm_resource");

    leader.step(
        new MemberInput.MessageReceived("x", new Report("x#9", 401, inventedStart(401), null)));
    cluster.run(100);

    assertTrue(before >= 400);
    assertEquals(before, count("lrm_resource"));

    assertTrue(leader.state().notes().toString().contains("implausibly large"));
  }

  private static Event inventedStart(int number) {
    AgentId agent = AgentId.parse("ocf:heartbeat:Dummy");
    OperationRequest start =
        new OperationRequest(
            "r".repeat(900) + number, agent, "start", 0, "x", Map.of(), Map.of(), 1, 0);
    return new Event.OperationFinished(
        new TransitionKey(number, 1, 0, "c"), "x", start, OperationResult.done(0));
  }

  private void register(int reports, IntFunction<Event> event) {
    List<Report> open =
        IntStream.rangeClosed(1, reports)
            .mapToObj(i -> new Report("x#9", i, event.apply(i), null))
            .toList();
    Message request =
        new RegisterExecutor(leader.state().term(), "x#9", false, 0, open, List.of(), List.of());
    leader.step(new MemberInput.MessageReceived("x", request));
  }

  private int count(String tag) {
    return NodeState.of(leader.state().cib(), "x").xml().descendants(tag).size();
  }

  private Reply set(String name, String value) {
    return cluster
        .machine("x")
        .answer(new Command.SubmitEvent(new Event.AttributeChanged("x", name, value)));
  }
}
