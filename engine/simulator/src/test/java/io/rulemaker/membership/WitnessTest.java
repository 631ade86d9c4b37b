package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;
import static io.rulemaker.membership.ScriptedCluster.QuorumOption.WAIT_FOR_ALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.core.WitnessVote;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters of two or four members and a witness. */
class WitnessTest {
  private static final String CIB =
      ScriptedCluster.cib(true)
          .replace(
              "</crm_config>",
              "<cluster_property_set id=\"set-witness\"><nvpair id=\"witness\" name=\"witness\""
                  + " value=\"far:7820\"/></cluster_property_set></crm_config>");

  private static ScriptedCluster two() {
    ScriptedCluster cluster = new ScriptedCluster(Set.of(TWO_NODE), CIB, "a", "b");
    cluster.startAll();
    cluster.settle();
    assertEquals("a b witness:w1", voters(cluster, "b"), cluster.describe());
    return cluster;
  }

  /** Sets the witness address in the configuration. An empty address removes the witness. */
  private static void setWitness(ScriptedCluster cluster, String address) {
    Reply reply = cluster.machine("a").answer(change(cluster, WitnessVote.OPTION, address));
    assertInstanceOf(Reply.Done.class, reply);
    cluster.settle();
  }

  private static Command change(ScriptedCluster cluster, String option, String value) {
    Element configuration = cluster.machine("a").state().cib().child("configuration").copy();
    Element set = new Element("cluster_property_set").set("id", "set-" + option);
    set.add(new Element("nvpair").set("id", option).set("name", option).set("value", value));
    List<Element> sets = configuration.child("crm_config").children("cluster_property_set");
    sets.stream().filter(one -> set.id().equals(one.id())).forEach(Element::detach);
    configuration.child("crm_config").add(set);
    return new Command.ChangeConfiguration(null, configuration, option, "the test");
  }

  private static String voters(ScriptedCluster cluster, String node) {
    return cluster.machine(node).disk().cib().get("expected-voters");
  }

  private static boolean isQuorate(ScriptedCluster cluster, String node) {
    return cluster.machine(node).state().quorate();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 50, 350})
  void survivorKeepsQuorumWithWitnessVote(long witnessHopMs) {
    for (String lost : List.of("a", "b")) {
      ScriptedCluster cluster = two();
      cluster.virtual.witness().slowestMs(witnessHopMs);
      cluster.run(5_000);
      String left = lost.equals("a") ? "b" : "a";
      int before = cluster.performed.size();
      cluster.machine(lost).powerOff();
      cluster.run(6_000);
      assertTrue(isQuorate(cluster, left), cluster.describe());
      cluster.settle();
      assertEquals(Set.of(left), cluster.nodesOf("db"), cluster.describe());
      assertTrue(
          cluster.performed.stream()
              .skip(before)
              .noneMatch(action -> action.request().task().equals("stop")),
          "no resource is stopped");
    }
  }

  @Test
  void outdatedCandidateWaitsForSlowVoteThatEndsTheWaitForAll() {
    ScriptedCluster cluster = new ScriptedCluster(Set.of(TWO_NODE, WAIT_FOR_ALL), CIB, "a", "b");
    cluster.startAll();
    cluster.settle();
    cluster.machine("a").powerOff();
    cluster.run(30_000);
    cluster.machine("b").powerOff();
    cluster.virtual.machine("b").disk().setExtraLatency(8_000);

    cluster.startAll();
    cluster.run(180_000);

    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
  }

  @Test
  void reportsWitnessVerdictOnBothMembers() {
    ScriptedCluster cluster = two();
    cluster.run(5_000);
    for (String node : List.of("a", "b")) {
      assertEquals(
          Voting.WitnessVerdict.WOULD_GRANT, cluster.machine(node).state().voting().witness());
    }
    cluster.virtual.witness().cut("b", /* receives= */ false, /* answers= */ false);
    cluster.run(20_000);
    assertEquals(Voting.WitnessVerdict.UNKNOWN, cluster.machine("b").state().voting().witness());
  }

  @Test
  void grantsWitnessVoteToOnlyOnePartitionedMember() {
    ScriptedCluster cluster = two();
    cluster.fencingWorks(false);
    cluster.partition(List.of("a"), List.of("b"));
    for (int i = 0; i < 200; i++) {
      cluster.run(50);
      assertFalse(isQuorate(cluster, "b"), cluster.describe());
    }
    assertTrue(isQuorate(cluster, "a"));
    cluster.virtual.witness().cut("a", /* receives= */ false, /* answers= */ true);
    cluster.run(12_000);
    assertFalse(isQuorate(cluster, "a"));
    assertTrue(isQuorate(cluster, "b"), "the vote has passed to b: " + cluster.describe());
  }

  @Test
  void deniesWitnessVoteToMemberWithOutdatedConfiguration() {
    ScriptedCluster cluster = two();
    cluster.machine("b").powerOff();
    cluster.settle();
    assertInstanceOf(
        Reply.Done.class, cluster.machine("a").answer(change(cluster, "newer", "yes")));
    cluster.machine("a").powerOff();
    cluster.machine("b").start();
    cluster.run(60_000);
    assertFalse(isQuorate(cluster, "b"), "it has an old configuration");
    assertEquals(Voting.WitnessVerdict.OUTDATED, cluster.machine("b").state().voting().witness());
    cluster.machine("a").start();
    cluster.settle();
    assertTrue(isQuorate(cluster, "b"));
    assertTrue(ScriptedCluster.text(cluster.machine("b").disk().cib()).contains("newer"));
  }

  @Test
  void ignoresWipedWitnessUntilBothMembersAcceptIt() {
    ScriptedCluster cluster = two();
    cluster.fencingWorks(false);
    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(3_000);
    cluster.virtual.witness().stop();
    cluster.virtual.witness().wipeDisk();
    cluster.virtual.witness().start();
    cluster.run(10_000);
    assertFalse(isQuorate(cluster, "a"), "the wiped witness may have voted for b");
    assertFalse(isQuorate(cluster, "b"));
    cluster.heal();
    cluster.settle();
    assertEquals("a b witness:w2", voters(cluster, "b"));
  }

  @Test
  void waitsForFailedLeadersWitnessLeaseToExpire() {
    ScriptedCluster cluster = two();
    cluster.fencingWorks(false);
    int before = cluster.performed.size();
    cluster.virtual.network().setViewFrozen("a", true);
    cluster.partition(List.of("a"), List.of("b"));
    // Node a keeps renewing the vote for over a lease period after b has lost contact with it.
    cluster.run(2_300);
    cluster.machine("a").powerOff();
    cluster.run(6_000);

    assertTrue(isQuorate(cluster, "b"), cluster.describe());
    assertTrue(
        cluster.performed.stream()
            .skip(before)
            .noneMatch(action -> action.request().task().equals("stop")));
  }

  @Test
  void restartedWitnessDoesNotImmediatelyVoteForOtherMember() {
    ScriptedCluster cluster = two();
    cluster.fencingWorks(false);
    cluster.virtual.witness().stop();
    cluster.virtual.witness().start();
    cluster.partition(List.of("a"), List.of("b"));
    for (int i = 0; i < 100; i++) {
      cluster.run(20);
      assertFalse(isQuorate(cluster, "b"), cluster.describe());
    }
  }

  @Test
  void keepsCountingVoteOfRemovedWitnessUntilPeerReturns() {
    ScriptedCluster cluster = two();
    cluster.machine("b").powerOff();
    cluster.settle();
    setWitness(cluster, "");
    cluster.run(10_000);
    assertTrue(isQuorate(cluster, "a"), cluster.describe());
    cluster.machine("b").start();
    cluster.settle();
    assertEquals("a b", voters(cluster, "b"));
  }

  @Test
  void allowsRemovalOfWitnessThatIsDown() {
    ScriptedCluster cluster = two();
    cluster.virtual.witness().stop();
    cluster.run(20_000);
    assertTrue(isQuorate(cluster, "a") && isQuorate(cluster, "b"), cluster.describe());
    setWitness(cluster, "");
    assertEquals("a b", voters(cluster, "b"));
    cluster.machine("a").powerOff();
    cluster.settle();
    assertTrue(isQuorate(cluster, "b"), "two_node applies again without the witness");
  }

  private static ScriptedCluster twoRooms() {
    ScriptedCluster cluster = new ScriptedCluster(Set.of(), CIB, "a", "b", "c", "d");
    cluster.startAll();
    cluster.settle();
    assertEquals("a b c d witness:w1", voters(cluster, "b"), cluster.describe());
    return cluster;
  }

  @ParameterizedTest
  @CsvSource({"a, b, c", "c, d, a", "a, d, b"})
  void roomTakesOverFromFailedRoom(String first, String second, String survivor) {
    ScriptedCluster cluster = twoRooms();
    cluster.machine(first).powerOff();
    cluster.machine(second).powerOff();
    cluster.run(30_000);

    assertTrue(isQuorate(cluster, survivor), cluster.describe());
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  @Test
  void exactlyOneOfTwoSeparatedRoomsKeepsQuorum() {
    ScriptedCluster cluster = twoRooms();
    cluster.fencingWorks(false);
    cluster.partition(List.of("a", "b"), List.of("c", "d"));
    cluster.run(30_000);

    assertTrue(isQuorate(cluster, "a") != isQuorate(cluster, "c"), cluster.describe());
  }

  @Test
  void roomWithoutWitnessLosesQuorum() {
    ScriptedCluster cluster = twoRooms();
    for (String node : List.of("a", "b", "c", "d")) {
      cluster.virtual.witness().cut(node, /* receives= */ false, /* answers= */ false);
    }
    cluster.fencingWorks(false);
    cluster.machine("d").powerOff();
    cluster.run(30_000);
    assertTrue(isQuorate(cluster, "a"), cluster.describe());

    cluster.machine("c").powerOff();
    cluster.run(30_000);
    assertFalse(isQuorate(cluster, "a"), cluster.describe());
  }
}
