package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that {@code no-quorum-policy=ignore} applies with fencing only to two nodes. */
class IgnoredQuorumTest {
  private static final Command ADD_THIRD =
      new Command.AddMembers(List.of(new Command.MemberAddress("c", List.of())));

  private static ScriptedCluster ignoring(boolean fencing, String... members) {
    String option = "<nvpair id='q' name='no-quorum-policy' value='ignore'/>";
    String cib = ScriptedCluster.cib(fencing, "a").replace("</cluster_p", option + "</cluster_p");
    ScriptedCluster cluster = new ScriptedCluster(false, false, cib, members);
    cluster.startAll();
    cluster.settle();
    return cluster;
  }

  private static void assertRejected(Reply reply) {
    String text = assertInstanceOf(Reply.Refused.class, reply).text();
    assertTrue(text.contains("more than two nodes"), text);
  }

  @Test
  void rejectsPolicyWithThreeNodes() {
    ScriptedCluster.Machine a = ScriptedCluster.three(true).machine("a");
    Element configuration = a.state().cib().child("configuration").copy();
    Element options = configuration.child("crm_config").child("cluster_property_set");
    options.add("nvpair", "q").set("name", "no-quorum-policy").set("value", "ignore");

    assertRejected(a.answer(new Command.ChangeConfiguration(null, configuration, "t", "test")));
  }

  @Test
  void rejectsThirdMemberOnlyWithFencing() {
    assertRejected(ignoring(true, "a", "b").machine("a").answer(ADD_THIRD));
    assertInstanceOf(Reply.Done.class, ignoring(false, "a", "b").machine("a").answer(ADD_THIRD));
  }

  @Test
  void survivorOfTwoTakesOver() {
    ScriptedCluster cluster = ignoring(true, "a", "b");

    cluster.machine("a").powerOff();
    cluster.settle();

    assertEquals(Set.of("b"), cluster.nodesOf("db"));
  }

  /** The isolated member c would consider a and b down, although they have rebooted. */
  @Test
  void existingClusterOfThreeFreezesInstead() {
    ScriptedCluster cluster = ignoring(true, "a", "b", "c");
    cluster.virtual.fencer().setBroken("c", true);

    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(20_000);

    assertEquals(Set.of(), cluster.virtual.fencer().drainFencedNodes());
    assertEquals(Set.of("a"), cluster.nodesOf("db"));
  }
}
