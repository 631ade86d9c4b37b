package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySource;
import io.rulemaker.scheduler.policy.ConfiguredPolicies;
import io.rulemaker.scheduler.policy.PolicyRecord;
import io.rulemaker.simulator.SimulatedPolicies.DecisionOutcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests that policies are activated only if all members can use them, regardless of their versions.
 */
class PolicyAgreementTest {
  private static final String TEXT =
      """
      package site;
      import io.rulemaker.rules.fact.ConfiguredResource;
      import io.rulemaker.rules.place.NodeBan;
      rule "never on a" when ConfiguredResource( $r : id )
      then insertLogical( new NodeBan( $r, "a", "full" ) ); end
      """;

  private static final String UNKNOWN = "site.drl:2: unknown fact type 'ConfiguredResource'";

  private final ScriptedCluster cluster = ScriptedCluster.three(false);

  private static Command load(ScriptedCluster.Machine machine, String text) {
    return load(machine, "site.drl", text);
  }

  private static Command load(ScriptedCluster.Machine machine, String name, String text) {
    Element configuration = machine.state().cib().child("configuration").copy();
    ConfiguredPolicies.put(configuration, new PolicySource(name, text));
    return new Command.ChangeConfiguration(null, configuration, "policies", "the test");
  }

  private String refusal(String node, String text) {
    ScriptedCluster.Machine asked = cluster.machine(node);
    Reply.Refused refused =
        assertInstanceOf(
            Reply.Refused.class, asked.answer(load(asked, text)), "the change is rejected");
    assertEquals(Reply.Kind.INVALID, refused.kind());
    cluster.settle();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      assertEquals(List.of(), ConfiguredPolicies.of(machine.disk().cib()), "nothing is persisted");
    }
    return refused.text();
  }

  private void loads(String node) {
    ScriptedCluster.Machine asked = cluster.machine(node);
    assertInstanceOf(Reply.Done.class, asked.answer(load(asked, TEXT)));
    cluster.settle();
    for (ScriptedCluster.Machine machine : cluster.machines.values()) {
      if (machine.up()) {
        assertEquals(1, ConfiguredPolicies.of(machine.disk().cib()).size(), machine.name);
      }
    }
  }

  @Test
  void activatesPoliciesThatAllMembersCanUse() {
    loads("b");
  }

  @Test
  void rejectsPolicyThatIgnoresQuorumWithoutAnnotation() {
    String text =
        "import io.rulemaker.rules.demand.QuorumDemand; rule \"r\" when then insertLogical( new QuorumDemand( \"ignore\" ) ); end";
    assertTrue(refusal("b", text).contains("add @EndangersData"));
  }

  @Test
  void invalidPolicyBlocksNeitherRollbackNorOtherPolicies() {
    ScriptedCluster.Machine leader = cluster.machine("a");
    Element configuration = leader.state().cib().child("configuration").copy();
    ConfiguredPolicies.restore(configuration, List.of(new PolicySource("old.drl", "rule wen")));
    Command rollback = new Command.ChangeConfiguration(null, configuration, "rollback", "the test");
    assertInstanceOf(Reply.Done.class, leader.answer(rollback));
    cluster.settle();
    assertInstanceOf(Reply.Done.class, leader.answer(load(leader, TEXT)));
    cluster.settle();
    Element cib = cluster.machine("b").disk().cib();
    assertEquals(List.of(new PolicySource("site.drl", TEXT)), ConfiguredPolicies.enabled(cib));
    assertEquals(2, ConfiguredPolicies.of(cib).size());
    assertFalse(cluster.nodesOf("db").contains("a"));
  }

  @Test
  void rejectionNamesMemberThatCannotUsePolicies() {
    cluster.virtual.simulatedPolicies().markUnusableOn("c", UNKNOWN);
    assertEquals(
        "nothing was changed: c cannot use these policies: " + UNKNOWN, refusal("b", TEXT));
    cluster.virtual.simulatedPolicies().markUnusableOn("c", null);
    loads("b");
  }

  @Test
  void rejectsInvalidPolicyWithoutConsultingOtherMembers() {
    String text = refusal("b", TEXT.replace("ConfiguredResource(", "ConfiguredResorce("));
    assertTrue(text.startsWith("nothing was changed: site.drl:4: "), text);
  }

  /** The name must be safe because each member writes the policy to a file with that name. */
  @Test
  void rejectsUnsafePolicyFileName() {
    ScriptedCluster.Machine asked = cluster.machine("b");
    for (String name : List.of("", "/", "../../etc/passwd", "a\nb", "x".repeat(300))) {
      Reply.Refused refused =
          assertInstanceOf(Reply.Refused.class, asked.answer(load(asked, name, TEXT)), name);
      assertTrue(refused.text().contains("invalid policy name"), refused.text());
    }
  }

  @Test
  void rejectsPoliciesWhenMemberDoesNotRespond() {
    cluster.virtual.simulatedPolicies().ignoreChecksOn("c");
    String text = refusal("a", TEXT);
    assertTrue(text.startsWith("nothing was changed: c did not confirm within 40 s"), text);
  }

  @Test
  void acceptsOtherChangesWhilePolicyCheckIsPending() {
    cluster.virtual.simulatedPolicies().ignoreChecksOn("c");
    ScriptedCluster.Machine asked = cluster.machine("b");
    long waits = asked.ask(load(asked, TEXT));
    Element configuration = asked.state().cib().child("configuration").copy();
    configuration.getOrCreateChild("tags").add(new Element("tag").set("id", "t"));
    Reply other =
        asked.answer(new Command.ChangeConfiguration(null, configuration, "a tag", "the test"));
    assertInstanceOf(Reply.Done.class, other);
    assertEquals(null, asked.reply(waits));
  }

  @Test
  void stopsWaitingForMemberLostDuringPolicyCheck() {
    cluster.virtual.simulatedPolicies().ignoreChecksOn("c");
    ScriptedCluster.Machine asked = cluster.machine("b");
    long waits = asked.ask(load(asked, TEXT));
    cluster.run(50);
    cluster.machine("c").kill();
    cluster.until(() -> asked.reply(waits) != null);
    assertInstanceOf(Reply.Done.class, asked.reply(waits));
  }

  @Test
  void failsPendingPolicyChangeWhenLeaderIsLost() {
    cluster.virtual.simulatedPolicies().ignoreChecksOn("c");
    ScriptedCluster.Machine asked = cluster.machine("b");
    long waits = asked.ask(load(asked, TEXT));
    cluster.run(50);
    cluster.machine("a").kill();
    cluster.until(() -> asked.reply(waits) != null);
    assertEquals(Reply.Kind.NO_LEADER, ((Reply.Refused) asked.reply(waits)).kind());
  }

  @Test
  void reportsPolicyProblemOfJoiningMemberUntilResolved() {
    cluster.machine("c").kill();
    cluster.settle();
    loads("b");
    cluster.virtual.simulatedPolicies().markUnusableOn("c", UNKNOWN);
    cluster.machine("c").start();
    cluster.settle();
    assertEquals(Map.of("c", UNKNOWN), unusable("b"));
    cluster.machine("a").kill();
    cluster.settle();
    assertEquals(Map.of("c", UNKNOWN), unusable("b"), "the next leader reports it too");
    cluster.virtual.simulatedPolicies().markUnusableOn("c", null);
    cluster.install("site", DecisionOutcome.DECIDES);
    cluster.settle();
    assertEquals(Map.of(), unusable("c"));
  }

  @Test
  void prefersLeaderThatCanUsePolicies() {
    cluster.virtual.simulatedPolicies().markUnusableOn("b", UNKNOWN);
    cluster.install("site", DecisionOutcome.DECIDES);
    cluster.machine("a").kill();
    cluster.settle();
    assertEquals("c", cluster.machine("b").state().leader());
  }

  private Map<String, String> unusable(String node) {
    return PolicyRecord.of(cluster.machine(node).state().cib()).unusableBy();
  }
}
