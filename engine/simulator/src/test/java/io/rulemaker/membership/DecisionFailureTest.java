package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.Event;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.DisabledPolicy;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.simulator.SimulatedPolicies;
import io.rulemaker.simulator.SimulatedPolicies.DecisionOutcome;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that the cluster keeps working when a decision fails, takes too long, or crashes the
 * leader.
 */
class DecisionFailureTest {
  private static final String WHY = "a rule failed";

  private static final String BAN =
      """
      import io.rulemaker.rules.fact.*;
      import io.rulemaker.rules.place.*;
      rule "ban" when ConfiguredResource( id == "db" )
      then insertLogical( new NodeBan( "db", "%s", "not licensed" ) ); end
      rule "weight" when NodeAttribute( $n : node, name == "weight", $v : value )
      then insertLogical( new LocationScore( "db", $n, 100 / Integer.parseInt( $v ), "" ) ); end
      """;

  private static ScriptedCluster three() {
    return ScriptedCluster.three(false);
  }

  private static void triggerDecision(ScriptedCluster cluster, String node) {
    cluster
        .machine(node)
        .ask(
            new Command.SubmitEvent(
                new Event.AttributeChanged(node, "master-any", "" + cluster.nowMs())));
  }

  private static PolicyRecord policyRecord(ScriptedCluster cluster, String node) {
    return PolicyRecord.of(cluster.machine(node).state().cib());
  }

  private static List<String> disabled(ScriptedCluster cluster, String node) {
    return policyRecord(cluster, node).disabled().stream().map(DisabledPolicy::file).toList();
  }

  /** Installs a policy that bans db from its node and fails if a weight is 0. */
  private static String banCurrentNode(ScriptedCluster cluster) {
    String node = cluster.nodesOf("db").iterator().next();
    cluster.virtual.simulatedPolicies().install(new PolicySource("ban.drl", BAN.formatted(node)));
    cluster.virtual.notifyPoliciesChanged();
    cluster.settle();
    assertFalse(cluster.nodesOf("db").contains(node));
    return node;
  }

  private static void set(ScriptedCluster cluster, String node, String name, String value) {
    cluster
        .machine(node)
        .ask(new Command.SubmitEvent(new Event.AttributeChanged(node, name, value)));
    cluster.settle();
  }

  /** Puts the other nodes in standby, so that db runs only if it is not banned from this one. */
  private static void leaveOnly(ScriptedCluster cluster, String node) {
    Stream.of("a", "b", "c")
        .filter(other -> !other.equals(node))
        .forEach(other -> set(cluster, other, "standby", "on"));
  }

  @Test
  void disablesOnlyTheFailingFile() {
    ScriptedCluster cluster = three();
    cluster.install("good", DecisionOutcome.DECIDES);
    cluster.settle();
    cluster.decidedWith.clear();
    cluster.install("bad", DecisionOutcome.FAILS);
    cluster.settle();
    assertEquals(List.of("a with [good, bad]", "a with [good]"), cluster.decidedWith);
    for (String node : List.of("a", "b")) {
      assertEquals(List.of("bad"), disabled(cluster, node));
      assertTrue(cluster.machine(node).state().notes().toString().contains(WHY));
    }
  }

  @Test
  void keepsBansOfDisabledFileUntilFileIsRemoved() {
    ScriptedCluster cluster = three();
    String banned = banCurrentNode(cluster);
    set(cluster, "b", "weight", "0");
    assertEquals(List.of("ban.drl"), disabled(cluster, "b"));
    cluster.decidedWith.clear();
    cluster.machine("a").kill();
    cluster.settle();
    assertEquals(1, cluster.nodesOf("db").size());
    cluster.machines.values().forEach(ScriptedCluster.Machine::powerOff);
    cluster.startAll();
    cluster.settle();
    leaveOnly(cluster, banned);
    assertEquals(Set.of(), cluster.nodesOf("db"));
    assertFalse(cluster.decidedWith.toString().contains("ban.drl"));

    cluster.virtual.simulatedPolicies().remove("ban.drl");
    cluster.virtual.notifyPoliciesChanged();
    cluster.settle();
    assertEquals(Set.of(banned), cluster.nodesOf("db"));
    assertEquals(PolicyRecord.NONE, policyRecord(cluster, "b"));
  }

  @Test
  void keepsLastBansOfFileThatNoLongerCompilesAfterRestart() {
    ScriptedCluster cluster = three();
    String banned = banCurrentNode(cluster);
    cluster.machines.values().forEach(ScriptedCluster.Machine::powerOff);
    cluster.virtual.simulatedPolicies().install(new PolicySource("ban.drl", "rule \"x\" wen"));
    cluster.startAll();
    cluster.settle();
    assertEquals(List.of("ban.drl"), disabled(cluster, "b"));
    leaveOnly(cluster, banned);
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  @Test
  void disablesFileButKeepsItsBansUntilCompilerRecovers() {
    ScriptedCluster cluster = three();
    String banned = banCurrentNode(cluster);
    SimulatedPolicies policies = cluster.virtual.simulatedPolicies();
    policies.setCompilerAvailable(false);
    policies.markUnusableOn("a", "the compiler failed");
    cluster.virtual.notifyPoliciesChanged();
    set(cluster, "a", "master-any", "1");
    assertEquals(List.of("ban.drl"), disabled(cluster, "b"));
    cluster.decidedWith.clear();
    leaveOnly(cluster, banned);
    assertEquals(Set.of(), cluster.nodesOf("db"));
    assertEquals(Set.of("a with []"), Set.copyOf(cluster.decidedWith));

    policies.setCompilerAvailable(true);
    policies.markUnusableOn("a", null);
    cluster.virtual.notifyPoliciesChanged();
    cluster.settle();
    assertEquals(List.of(), disabled(cluster, "b"));
    assertEquals("a with [ban.drl]", cluster.decidedWith.get(cluster.decidedWith.size() - 1));
  }

  @Test
  void retriesFileOnlyWhenOperatorEnablesOrChangesIt() {
    ScriptedCluster cluster = three();
    cluster.install("site", DecisionOutcome.FAILS);
    cluster.settle();
    cluster.virtual.simulatedPolicies().setOutcome("site", DecisionOutcome.DECIDES);
    triggerDecision(cluster, "a");
    cluster.settle();
    assertEquals(List.of("site"), disabled(cluster, "b"));
    cluster.machine("c").ask(new Command.EnablePolicy("site"));
    cluster.settle();
    assertEquals(List.of(), disabled(cluster, "b"));

    cluster.install("site", DecisionOutcome.HANGS);
    cluster.settle();
    assertEquals(List.of("site"), disabled(cluster, "b"));
    cluster.install("site", DecisionOutcome.DECIDES);
    cluster.settle();
    assertEquals(List.of(), disabled(cluster, "b"));
  }

  @Test
  void identifiesCrashingOrHangingFilesWithoutExecutingTrialDecisions() {
    ScriptedCluster cluster = three();
    cluster.install("first", DecisionOutcome.DECIDES);
    cluster.install("fatal", DecisionOutcome.DECIDES);
    banCurrentNode(cluster);
    cluster.install("slow", DecisionOutcome.DECIDES);
    cluster.settle();
    cluster.performed.clear();
    cluster.virtual.simulatedPolicies().setOutcome("fatal", DecisionOutcome.KILLS);
    cluster.virtual.simulatedPolicies().setOutcome("slow", DecisionOutcome.HANGS);
    int saved = cluster.savedInputs.size();
    set(cluster, "a", "master-any", "1");
    assertEquals(List.of("fatal", "slow"), disabled(cluster, "c"));
    assertEquals(
        "a with [first, ban.drl]", cluster.decidedWith.get(cluster.decidedWith.size() - 1));
    assertEquals(saved + 1, cluster.savedInputs.size(), "only one decision is executed");
    assertEquals(List.of(), cluster.performed);
  }

  @Test
  void disablesNothingIfFailureDoesNotRecur() {
    ScriptedCluster cluster = three();
    cluster.install("good", DecisionOutcome.DECIDES);
    cluster.settle();
    cluster.decidedWith.clear();
    cluster.virtual.simulatedPolicies().builtIn(DecisionOutcome.HANGS);
    triggerDecision(cluster, "a");
    cluster.until(() -> !cluster.decidedWith.isEmpty());
    cluster.virtual.simulatedPolicies().recover();
    cluster.settle();
    assertEquals(List.of("a with [good]", "a with []", "a with [good]"), cluster.decidedWith);
    assertEquals(List.of(), disabled(cluster, "b"));
  }

  @Test
  void retriesFailedDecisionImmediatelyIfNoCustomPolicyIsLoaded() {
    ScriptedCluster cluster = three();
    cluster.decidedWith.clear();
    cluster.virtual.simulatedPolicies().builtIn(DecisionOutcome.HANGS);
    triggerDecision(cluster, "a");
    cluster.until(() -> !cluster.decidedWith.isEmpty());
    cluster.virtual.simulatedPolicies().recover();
    cluster.settle();
    assertEquals(List.of("a with []", "a with []"), cluster.decidedWith);
    String notes = cluster.machine("a").state().notes().toString();
    assertFalse(notes.contains("Cannot compute a decision"), notes);
  }

  @Test
  void keepsResourcesInPlaceUntilADecisionSucceeds() {
    ScriptedCluster cluster = three();
    Set<String> places = cluster.nodesOf("db");
    cluster.virtual.simulatedPolicies().builtIn(DecisionOutcome.FAILS);
    triggerDecision(cluster, "a");
    cluster.until(() -> WHY.equals(policyRecord(cluster, "c").undecided()));
    cluster.run(20_000);
    assertEquals(places, cluster.nodesOf("db"));
    assertFalse(cluster.machine("c").state().settled());
    cluster.virtual.simulatedPolicies().recover();
    cluster.settle();
    assertNull(policyRecord(cluster, "c").undecided());
  }

  @Test
  void transfersLeadershipWithoutFencingIfSchedulerIsUnavailable() {
    ScriptedCluster cluster = ScriptedCluster.three(true);
    Set<String> places = cluster.nodesOf("db");
    cluster.virtual.setDecisionDuration(100 * ScriptedCluster.LEASE_MS);
    triggerDecision(cluster, "a");
    cluster.run(ScriptedCluster.LEASE_MS);
    cluster.virtual.setDecisionDuration(0);

    cluster.machine("a").step(new MemberInput.DeciderUnavailable("out of memory"));
    cluster.settle();

    for (String node : List.of("a", "b", "c")) {
      assertEquals("b", cluster.machine(node).state().leader(), cluster.describe());
    }
    assertEquals(List.of(), cluster.fenced);
    assertEquals(places, cluster.nodesOf("db"));
  }

  @Test
  void keepsLeadershipWithoutSchedulerIfNoMemberCanTakeOver() {
    ScriptedCluster cluster = three();
    cluster.machine("b").powerOff();
    cluster.machine("c").powerOff();
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    long term = cluster.machine("a").state().term();

    cluster.machine("a").step(new MemberInput.DeciderUnavailable("out of memory"));
    cluster.run(10 * ScriptedCluster.LEASE_MS);

    assertEquals("a", cluster.machine("a").state().leader());
    assertEquals(term, cluster.machine("a").state().term());
  }

  @Test
  void leaderDefersStatusChangesDuringLongDecision() {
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
            .ask(new Command.SubmitEvent(new Event.AttributeChanged("b", "master-x", "1")));
    cluster.run(ScriptedCluster.LEASE_MS);
    assertNull(cluster.machine("b").reply(asked), "the status does not change meanwhile");
    cluster.until(() -> cluster.machine("b").reply(asked) != null);
    assertInstanceOf(Reply.Done.class, cluster.machine("b").reply(asked));
  }

  @Test
  void burstOfAttributeChangesDelaysRecoveryByFewDecisions() {
    ScriptedCluster cluster = three();
    String node = cluster.nodesOf("db").iterator().next();
    cluster.virtual.setDecisionDuration(500);
    cluster.decidedWith.clear();
    for (int i = 0; i < 100; i++) {
      cluster
          .machine("b")
          .ask(new Command.SubmitEvent(new Event.AttributeChanged("b", "master-load", "" + i)));
    }
    cluster
        .machine("b")
        .ask(new Command.SubmitEvent(new Event.AttributeChanged(node, "standby", "on")));

    cluster.until(() -> !cluster.nodesOf("db").contains(node));

    assertEquals(3, cluster.decidedWith.size());
  }

  @Test
  void convergesAfterNodeRebootsDuringLongDecision() {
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
