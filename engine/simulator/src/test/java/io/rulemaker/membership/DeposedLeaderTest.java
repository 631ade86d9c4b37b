package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect.PerformOperation;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.ScriptedCluster.Machine;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that no resource becomes multiple active when an isolated leader starts it on an executor
 * without the next leader's knowledge. The old leader may not notice its isolation for up to one
 * lease period.
 */
@Tag("system")
class DeposedLeaderTest {
  private static final String PLACES =
      """
      <constraints>
      <rsc_location id="l-c" rsc="db" score="50" node="c"/>
      <rsc_location id="l-x" rsc="db" score="40" node="x"/>
      <rsc_location id="l-a" rsc="db" score="200" node="a"/>
      <rsc_location id="nice" rsc="db"><rule id="r" score="100">
      <expression id="e" attribute="nice" operation="eq" value="1"/></rule></rsc_location>
      <rsc_location id="away" rsc="db"><rule id="r2" score="-INFINITY">
      <expression id="e2" attribute="away" operation="eq" value="1"/></rule></rsc_location>
      </constraints>
      """;

  private ScriptedCluster cluster;
  private Machine x;

  @BeforeEach
  void begin() {
    String cib = ScriptedCluster.cib(true).replace("<constraints/>", PLACES);
    cluster = new ScriptedCluster(cib, "a", "b", "c");
    x = cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("a"), cluster.nodesOf("db"), cluster.describe());
  }

  /**
   * Isolates leader a from the other members, then makes it move db to executor x without their
   * knowledge.
   */
  private void dispatchUnobservedAction() {
    cluster.machine("a").freezeView(true);
    cluster.partition(Set.of("a"), Set.of("b", "c"));
    setAttribute("x", "nice", "1");
    setAttribute("a", "away", "1");
    for (int i = 0; i < 100 && cluster.performed.stream().noneMatch(this::startsOnX); i++) {
      cluster.run(1);
    }
    assertTrue(cluster.performed.stream().anyMatch(this::startsOnX), cluster.describe());
  }

  private void setAttribute(String node, String attribute, String value) {
    cluster
        .machine("a")
        .ask(new Command.SubmitEvent(new Event.AttributeChanged(node, attribute, value)));
  }

  private boolean startsOnX(PerformOperation action) {
    return action.request().key().equals("db_start_0") && action.request().node().equals("x");
  }

  private void assertNeverMultipleActive() {
    for (int i = 0; i < 20_000; i++) {
      cluster.run(1);
      assertTrue(cluster.nodesOf("db").size() < 2, cluster.describe());
    }
    assertEquals("b", cluster.machine("b").state().leader());
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  @Test
  void detectsInFlightStartDispatchedByDeposedLeader() {
    cluster.startMs = 3_000;
    dispatchUnobservedAction();
    assertNeverMultipleActive();
  }

  @Test
  void detectsStartThatCouldNotBeReportedToDeposedLeader() {
    dispatchUnobservedAction();
    cluster.cut("x", "a");
    assertNeverMultipleActive();
  }

  @Test
  void detectsStartReportedOnlyToDeposedLeader() {
    dispatchUnobservedAction();
    assertNeverMultipleActive();
  }

  @Test
  void followerRejectsDelayedStartFromDeposedLeader() {
    setAttribute("a", "away", "1");
    cluster.settle();
    PerformOperation start =
        cluster.performed.stream()
            .filter(action -> action.node().equals("c") && action.request().is(Task.START))
            .filter(action -> action.request().resource().equals("db"))
            .findFirst()
            .orElseThrow();
    setAttribute("c", "away", "1");
    cluster.settle();
    cluster.machine("a").powerOff();
    cluster.run(20_000);
    assertEquals(Set.of("x"), cluster.nodesOf("db"));

    var unusedKey = new TransitionKey(1, 1_000, 0, "the deposed leader");
    var delayed = new PerformOperation(unusedKey, start.term(), "c", start.request());
    String instance = cluster.virtual.machine("c").service().instance();
    cluster
        .machine("c")
        .step(new MemberInput.MessageReceived("a", new MemberMessage.Dispatch(delayed, instance)));

    assertNeverMultipleActive();
  }

  /** The executor is paused while the new leader takes over. */
  @Test
  void startsNothingUntilExecutorFollowsNewLeader() {
    dispatchUnobservedAction();
    x.pause(true);
    cluster.run(400);
    assertTrue(cluster.machine("b").state().quorate(), cluster.describe());
    cluster.after(300, () -> x.pause(false));
    assertNeverMultipleActive();
  }
}
