package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.PolicyRecord;
import io.rulemaker.membership.leader.control.PolicySetSelector;
import io.rulemaker.scenarios.virtual.SimulatedPolicies.DecisionOutcome;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests that the cluster keeps working when a decision fails, takes too long, or crashes the
 * leader.
 */
class DecisionFailureTest {
  private static final String WHY = "a rule failed";

  private static ScriptedCluster three() {
    return ScriptedCluster.three(false);
  }

  private static void triggerDecision(ScriptedCluster cluster, String node) {
    cluster
        .machine(node)
        .ask(
            new Command.SubmitEvent(new Event.AttributeChanged(node, "any", "" + cluster.nowMs())));
  }

  private static PolicyRecord known(ScriptedCluster cluster, String node) {
    return PolicyRecord.of(cluster.machine(node).state().cib());
  }

  @Test
  void quarantinesFailingPoliciesAndFallsBackImmediately() {
    ScriptedCluster cluster = three();
    cluster.install("good", DecisionOutcome.DECIDES);
    cluster.settle();
    cluster.decidedWith.clear();
    cluster.install("bad", DecisionOutcome.FAILS);
    cluster.settle();
    assertEquals(List.of("a with bad", "a with good"), cluster.decidedWith);
    for (String node : List.of("a", "b")) {
      assertEquals(
          WHY, known(cluster, node).setAside("bad").why(), "every member reports the reason");
      assertTrue(cluster.machine(node).state().notes().toString().contains(WHY));
    }
    assertEquals("good", known(cluster, "a").good());
    assertNull(known(cluster, "a").tried());
  }

  @Test
  void usesNoUserPoliciesAfterOperatorRemovesAll() {
    ScriptedCluster cluster = three();
    cluster.install("good", DecisionOutcome.DECIDES);
    cluster.settle();
    cluster.virtual.simulatedPolicies().remove();
    cluster.virtual.notifyPoliciesChanged();
    cluster.settle();
    assertEquals("a with null", cluster.decidedWith.get(cluster.decidedWith.size() - 1));
    assertNull(known(cluster, "b").good());
  }

  @Test
  void keepsPoliciesQuarantinedAcrossFailoverAndPowerFailure() {
    ScriptedCluster cluster = three();
    cluster.install("bad", DecisionOutcome.FAILS);
    cluster.settle();
    cluster.decidedWith.clear();
    cluster.machine("a").kill();
    cluster.settle();
    assertFalse(cluster.decidedWith.isEmpty());
    cluster.machines.values().forEach(ScriptedCluster.Machine::powerOff);
    cluster.startAll();
    cluster.settle();
    assertFalse(cluster.decidedWith.toString().contains("bad"), cluster.decidedWith.toString());
    cluster.install("corrected", DecisionOutcome.DECIDES);
    cluster.settle();
    assertTrue(
        cluster.decidedWith.toString().endsWith("with corrected]"),
        "new policies are used immediately");
  }

  @Test
  void retriesQuarantinedPoliciesAfterBackoff() {
    ScriptedCluster cluster = three();
    cluster.install("slow", DecisionOutcome.FAILS);
    cluster.settle();
    cluster.virtual.simulatedPolicies().install("slow", DecisionOutcome.DECIDES);
    triggerDecision(cluster, "a");
    cluster.settle();
    assertEquals("a with null", cluster.decidedWith.get(cluster.decidedWith.size() - 1));
    cluster.run(PolicySetSelector.BACKOFF_MS);
    triggerDecision(cluster, "a");
    cluster.settle();
    assertTrue(cluster.decidedWith.contains("a with slow"));
    assertNull(known(cluster, "b").setAside("slow"));
  }

  @Test
  void retriesQuarantinedPoliciesAfterCleanup() {
    ScriptedCluster cluster = three();
    cluster.install("usable", DecisionOutcome.FAILS);
    cluster.settle();
    assertEquals(WHY, known(cluster, "b").setAside("usable").why());
    cluster.virtual.simulatedPolicies().install("usable", DecisionOutcome.DECIDES);
    cluster.machine("c").ask(new Command.SubmitEvent(new Event.HistoryCleared(null, null, true)));
    cluster.settle();
    assertEquals("usable", known(cluster, "b").good());
    assertEquals(List.of(), known(cluster, "b").setAside());
  }

  @Test
  void quarantinesPoliciesThatCrashLeader() {
    ScriptedCluster cluster = three();
    cluster.virtual.setDecisionDuration(100);
    cluster.install("fatal", DecisionOutcome.KILLS);
    cluster.until(() -> !cluster.machine("a").up());
    cluster.settle();
    cluster.machine("a").start();
    cluster.settle();
    triggerDecision(cluster, "b");
    cluster.settle();
    assertEquals(1, cluster.decidedWith.stream().filter("a with fatal"::equals).count());
    assertTrue(cluster.machines.values().stream().allMatch(ScriptedCluster.Machine::up));
    assertTrue(known(cluster, "c").setAside("fatal").why().contains("lost"));
  }

  /**
   * Policies that have worked so far may still encounter a value that makes them exhaust memory.
   */
  @Test
  void marksKnownGoodPoliciesAsUnprovenDuringLongDecision() {
    ScriptedCluster cluster = three();
    cluster.install("good", DecisionOutcome.DECIDES);
    cluster.settle();
    cluster.virtual.setDecisionDuration(3 * ScriptedCluster.LEASE_MS);
    triggerDecision(cluster, "a");
    cluster.until(() -> "good".equals(known(cluster, "b").tried()));
    cluster.settle();
    assertNull(known(cluster, "b").tried());
  }

  @Test
  void keepsResourcesInPlaceAndRetriesWhenNoDecisionSucceeds() {
    ScriptedCluster cluster = three();
    Set<String> places = cluster.nodesOf("db");
    cluster.virtual.simulatedPolicies().builtIn(DecisionOutcome.FAILS);
    triggerDecision(cluster, "a");
    cluster.until(() -> WHY.equals(known(cluster, "c").undecided()));
    cluster.run(20_000);
    assertEquals(places, cluster.nodesOf("db"));
    assertFalse(cluster.machine("c").state().settled());
    cluster.virtual.simulatedPolicies().recover();
    cluster.settle();
    assertNull(known(cluster, "c").undecided());
  }

  @Test
  void keepsLeadershipAndDefersStatusChangesDuringLongDecision() {
    ScriptedCluster cluster = three();
    long term = cluster.machine("b").state().term();
    cluster.virtual.setDecisionDuration(20 * ScriptedCluster.LEASE_MS);
    triggerDecision(cluster, "a");
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    for (String node : List.of("a", "b")) {
      assertEquals(term, cluster.machine(node).state().term(), cluster.describe());
      assertFalse(cluster.machine(node).state().settled());
    }
    long asked =
        cluster
            .machine("b")
            .ask(new Command.SubmitEvent(new Event.AttributeChanged("b", "x", "1")));
    cluster.run(ScriptedCluster.LEASE_MS);
    assertNull(cluster.machine("b").reply(asked), "the status does not change meanwhile");
    cluster.until(() -> cluster.machine("b").reply(asked) != null);
    assertInstanceOf(Reply.Done.class, cluster.machine("b").reply(asked));
  }

  @Test
  void handlesNodeLossAndRejoinDuringLongDecision() {
    ScriptedCluster cluster = three();
    String place = cluster.nodesOf("db").iterator().next();
    cluster.virtual.setDecisionDuration(5 * ScriptedCluster.LEASE_MS);
    triggerDecision(cluster, "a");
    cluster.run(ScriptedCluster.LEASE_MS);
    String lost = place.equals("c") ? "c" : "b";
    cluster.machine(lost).powerOff();
    cluster.run(2 * ScriptedCluster.LEASE_MS);
    cluster.machine(lost).start();
    cluster.settle();
    assertEquals(3, cluster.machine("a").state().members().size());
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  @Test
  void replacesLeaderThatFailsDuringDecision() {
    ScriptedCluster cluster = three();
    cluster.virtual.setDecisionDuration(5 * ScriptedCluster.LEASE_MS);
    triggerDecision(cluster, "a");
    cluster.run(ScriptedCluster.LEASE_MS);
    cluster.machine("a").powerOff();
    cluster.settle();
    assertEquals("b", cluster.machine("c").state().leader());
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }
}
