package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberMessage.RegisterExecutor;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a compromised executor cannot force elections or store unlimited attributes. */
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

  private Reply set(String name, String value) {
    return cluster
        .machine("x")
        .answer(new Command.SubmitEvent(new Event.AttributeChanged("x", name, value)));
  }
}
