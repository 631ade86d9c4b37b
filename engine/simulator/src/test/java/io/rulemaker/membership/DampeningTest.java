package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event.AttributeChanged;
import io.rulemaker.controller.status.NodeState;
import org.junit.jupiter.api.Test;

/** Tests dampening of node attribute changes (specification L-26). */
class DampeningTest {
  private static final long DELAY_MS = 5_000;

  private final ScriptedCluster cluster = ScriptedCluster.three(false);

  private long ask(String at, String node, String value) {
    return cluster
        .machine(at)
        .ask(new Command.Dampen(new AttributeChanged(node, "pingd", value), DELAY_MS));
  }

  private String value(String node) {
    for (Element state :
        cluster.machine("c").state().cib().child("status").children("node_state")) {
      if (node.equals(state.get("uname"))) {
        return new NodeState(state).attribute("pingd");
      }
    }
    return null;
  }

  @Test
  void appliesChangesFromAllNodesTogether() {
    long first = ask("b", "b", "0");
    cluster.run(3_000);
    long second = ask("c", "c", "0");
    cluster.run(DELAY_MS - 500);
    assertNull(value("b"), "the delay restarts with the latest change");
    assertNull(cluster.machine("b").reply(first));
    cluster.run(1_000);
    assertEquals("0", value("b"));
    assertEquals("0", value("c"));
    assertInstanceOf(Reply.Done.class, cluster.machine("b").reply(first));
    assertInstanceOf(Reply.Done.class, cluster.machine("c").reply(second));
  }

  /** The ping agent sets its attribute in every monitor, whether or not the value has changed. */
  @Test
  void appliesChangeWhileNodesRepeatTheirValues() {
    ask("c", "c", "1000");
    cluster.run(2 * DELAY_MS);
    for (long elapsedMs = 0; elapsedMs < DELAY_MS; elapsedMs += 2_000) {
      assertNull(value("b"));
      ask("b", "b", "0");
      cluster.run(1_000);
      ask("c", "c", "1000");
      cluster.run(1_000);
    }
    assertEquals("0", value("b"));
  }

  @Test
  void ignoresAttributeChangeThatIsRevertedWithinDampeningDelay() {
    ask("b", "b", "1000");
    cluster.run(2 * DELAY_MS);
    String before = cluster.machine("a").state().cib().get("num_updates");
    ask("b", "b", "0");
    cluster.run(1_000);
    ask("b", "b", "1000");
    cluster.run(2 * DELAY_MS);
    assertEquals("1000", value("b"));
    assertEquals(before, cluster.machine("a").state().cib().get("num_updates"));
  }

  @Test
  void failsPendingRequestWhenLeaderIsLost() {
    long waiting = ask("b", "b", "0");
    cluster.run(1_000);
    cluster.machine("a").powerOff();
    cluster.settle();
    Reply.Refused refused =
        assertInstanceOf(Reply.Refused.class, cluster.machine("b").reply(waiting));
    assertEquals(Reply.Kind.NO_LEADER, refused.kind());
  }

  @Test
  void undelayedChangeReplacesPendingOne() {
    long delayed = ask("b", "b", "1000");
    cluster.run(1_000);
    cluster.machine("b").answer(new Command.SubmitEvent(new AttributeChanged("b", "pingd", "0")));
    cluster.run(2 * DELAY_MS);
    assertEquals("0", value("b"));
    assertInstanceOf(Reply.Done.class, cluster.machine("b").reply(delayed));
  }

  /** A health agent reports when it stops, and its value must not ban the restarted node. */
  @Test
  void discardsPendingChangeOfRestartedNode() {
    cluster.machine("a").ask(new Command.Dampen(new AttributeChanged("b", "pingd", "0"), 30_000));
    cluster.machine("b").kill();
    cluster.run(1_000);
    cluster.machine("b").start();
    cluster.run(40_000);
    assertNull(value("b"));
  }

  @Test
  void delaysChangeThatArrivesDuringDecisionInWhichTimerExpires() {
    ask("b", "b", "0");
    cluster.run(DELAY_MS - 1_000);
    cluster.virtual.setDecisionDuration(2_000);
    cluster.machine("a").ask(new Command.SubmitEvent(new AttributeChanged("a", "other", "1")));
    cluster.run(500);
    ask("c", "c", "0");
    cluster.run(DELAY_MS - 1_000);
    assertNull(value("c"));
    cluster.run(2 * DELAY_MS);
    assertEquals("0", value("c"));
  }

  @Test
  void appliesChangeForExecutorThatRegistersDuringDelay() {
    cluster.addExecutor("x").start();
    cluster.settle();
    cluster.cut("x", "b");
    cluster.machine("a").powerOff();
    cluster.until(() -> "b".equals(cluster.machine("b").state().leader()));

    ask("b", "x", "0");
    cluster.heal();
    cluster.run(2 * DELAY_MS);

    assertEquals("0", value("x"));
  }
}
