package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.status.NodeState;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests members on a broker-based bus when the brokers reject messages or are unreachable. */
class CutOffTest {
  private static final Event HAPPENED = new Event.AttributeChanged("a", "colour", "red");

  private static ScriptedCluster two(String noQuorumPolicy) {
    String option =
        "<nvpair id=\"o2\" name=\"no-quorum-policy\" value=\"" + noQuorumPolicy + "\"/>";
    String cib =
        ScriptedCluster.cib(false)
            .replace("</cluster_property_set>", option + "</cluster_property_set>");
    ScriptedCluster cluster = new ScriptedCluster(Set.of(TWO_NODE), cib, "a", "b");
    cluster.startAll();
    cluster.settle();
    assertEquals("a", cluster.machine("b").state().leader());
    return cluster;
  }

  @Test
  void doesNotFailOverWhileBrokersAreUnreachable() {
    ScriptedCluster cluster = two("ignore");
    Set<String> places = cluster.nodesOf("db");
    cluster.performed.clear();
    cluster.cutOff(true, "a", "b");
    cluster.run(60_000);
    for (String name : Set.of("a", "b")) {
      assertNull(cluster.machine(name).state().leader(), cluster.describe());
      Reply.Refused refused =
          assertInstanceOf(
              Reply.Refused.class, cluster.machine(name).answer(new Command.SubmitEvent(HAPPENED)));
      assertTrue(refused.text().contains("is isolated"), refused.text());
      assertTrue(
          cluster.machine(name).state().notes().stream().anyMatch(n -> n.contains("is isolated")));
    }
    assertEquals(places, cluster.nodesOf("db"));
    cluster.cutOff(false, "a", "b");
    cluster.settle();
    String leader = cluster.machine("a").state().leader();
    assertEquals(leader, cluster.machine("b").state().leader());
    assertEquals(places, cluster.nodesOf("db"));
    assertTrue(cluster.performed.isEmpty(), "no action is expected: " + cluster.performed);
  }

  @Test
  void delaysNoQuorumPolicyWhenBrokersAreUnreachable() {
    ScriptedCluster cluster = two("stop");
    String place = cluster.nodesOf("db").iterator().next();
    cluster.cutOff(true, "a", "b");
    // no-quorum-policy applies only after two lease periods, so db must still be running.
    cluster.run(ScriptedCluster.LEASE_MS);
    assertEquals(Set.of(place), cluster.nodesOf("db"));
    cluster.until(() -> cluster.nodesOf("db").isEmpty());
    assertFalse(cluster.machine(place).state().quorate());
    cluster.cutOff(false, "a", "b");
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void stepsDownWhenBusRejectsLeader() {
    ScriptedCluster cluster = two("ignore");
    long term = cluster.machine("a").state().term();
    cluster.machine("a").step(new MemberInput.Outranked("the brokers refuse it"));
    assertFalse("a".equals(cluster.machine("a").state().leader()));
    cluster.settle();
    assertTrue(cluster.machine("a").state().term() > term, cluster.describe());
    assertEquals(1, cluster.nodesOf("db").size());
  }

  /**
   * Regression test: the last member to reconnect to the brokers was fenced although all members
   * were healthy.
   */
  @Test
  void doesNotFenceMemberThatReconnectsToBrokersLate() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    cluster.cutOff(true, "a", "b", "c");
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    ScriptedCluster.Machine late = cluster.machine("c");
    late.freezeView(true);
    cluster.cutOff(false, "a", "b", "c");
    cluster.run(ScriptedCluster.LEASE_MS / 2);
    late.freezeView(false);
    cluster.settle();
    assertEquals(List.of(), cluster.fenced, cluster.describe());
    assertEquals(3, cluster.machine("a").state().members().size(), cluster.describe());
  }

  /** During the outage each member led its own partition and considered the executors lost. */
  @Test
  void reconnectsExecutorsAfterLongBusOutage() {
    ScriptedCluster cluster = new ScriptedCluster(ScriptedCluster.cib(false), "a", "b", "c");
    cluster.addExecutor("x");
    cluster.startAll();
    cluster.settle();
    cluster.until(() -> isConnected(cluster, "x"));
    cluster.cutOff(true, "a", "b", "c", "x");
    cluster.run(10_000);
    cluster.cutOff(false, "a", "b", "c", "x");
    cluster.settle();
    cluster.until(() -> isConnected(cluster, "x"));
    String cib = ScriptedCluster.text(cluster.machine("a").state().cib());
    assertFalse(cib.contains("fail-count-x"), cib);
  }

  private static boolean isConnected(ScriptedCluster cluster, String executor) {
    return NodeState.of(cluster.machine("a").state().cib(), executor).hasJoined();
  }
}
