package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.simulator.Watcher;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commits of two members, one of which cannot write. The first leader is a. */
class UnwritablePairTest {
  private ScriptedCluster cluster;

  @ParameterizedTest
  @CsvSource({"a, b, ''", "b, a, ''", "a, b, witness=w", "b, a, witness=w"})
  void movesServiceToTheHealthyMember(String broken, String healthy, String property) {
    moveAway(broken, healthy, property);
    move(broken, property);
    move(healthy, property);

    assertEquals(List.of(), cluster.fenced);
  }

  @Test
  void healthyMemberAndWitnessCommitWithHalfOfTheVotes() {
    var weighted =
        new QuorumCounter.Settings(Map.of("a", 2, "b", 1), false, false, false, null, 0, false);
    cluster = new ScriptedCluster(weighted, CibWriter.write(cib("a", "witness=w")));
    cluster.startAll();
    cluster.run(30_000);
    cluster.machine("a").diskWorks(false);

    move("b", "witness=w");
  }

  @Test
  void memberWhoseWritesFailSlowlyFollowsTheNextLeader() {
    cluster = ScriptedCluster.three(false);
    cluster.virtual.machine("c").disk().setExtraLatency(500);
    cluster.machine("c").diskWorks(false);

    cluster.machine("a").step(new MemberInput.Outranked("the test"));
    cluster.run(60_000);

    assertEquals(cluster.machine("a").state().term(), cluster.machine("c").state().term());
    assertTrue(cluster.machine("c").state().quorate());
  }

  @Test
  void majorityOfTwoRecordsRebootedMemberOnOneDisk() {
    cluster = new ScriptedCluster(CibWriter.write(cib("b", "")), "a", "b");
    cluster.startAll();
    cluster.run(30_000);
    cluster.machine("a").diskWorks(false);

    cluster.machine("b").powerOff();
    cluster.run(5_000);
    cluster.machine("b").start();
    cluster.run(30_000);

    assertEquals(Set.of("b"), cluster.nodesOf("db"), cluster::describe);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "witness=w"})
  void repairedMemberContinuesAloneWithTheChange(String property) {
    moveAway("b", "a", property);
    cluster.machine("a").powerOff();
    cluster.run(10_500);
    cluster.machine("b").diskWorks(true);
    cluster.run(60_000);

    assertEquals(Set.of("b"), cluster.nodesOf("db"));
    assertEquals("a", homeOn("b"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "witness=w"})
  void restartedMemberDoesNotContinueAloneWithoutTheChange(String property) {
    moveAway("b", "a", property);
    cluster.machine("a").powerOff();
    cluster.machine("b").kill();
    cluster.machine("b").start();

    assertWaitsForPeer();
  }

  /** Only the writes without the change succeed, as on a disk that is too full for it. */
  @Test
  void memberThatDiscardedTheChangeToVoteDoesNotContinueAlone() {
    moveAway("b", "a", "");
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void wanted(String node, MemberOutput output) {
            if (output instanceof MemberOutput.Store store
                && homeIn(store.document()).equals("b")) {
              cluster.machine("b").diskWorks(true);
            }
          }
        });
    cluster.machine("a").powerOff();
    cluster.run(10_000);

    assertWaitsForPeer();
  }

  private void assertWaitsForPeer() {
    cluster.machine("b").diskWorks(true);
    cluster.run(60_000);
    assertFalse(cluster.machine("b").state().quorate());

    cluster.machine("a").start();
    cluster.run(60_000);
    assertEquals("a", homeOn("b"));
  }

  private String homeOn(String node) {
    return homeIn(cluster.machine(node).disk());
  }

  private static String homeIn(MemberDocument document) {
    return document.cib().descendants("rsc_location").get(0).get("node");
  }

  private void moveAway(String broken, String healthy, String property) {
    cluster =
        new ScriptedCluster(
            Set.of(ScriptedCluster.QuorumOption.TWO_NODE),
            CibWriter.write(cib(broken, property)),
            "a",
            "b");
    cluster.startAll();
    cluster.run(30_000);
    cluster.machine(broken).diskWorks(false);
    move(healthy, property);
  }

  private void move(String node, String property) {
    Command change =
        new Command.ChangeConfiguration(
            null, cib(node, property).child("configuration"), "t", "test");
    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(change));
    cluster.run(5_000);
    assertEquals(Set.of(node), cluster.nodesOf("db"));
  }

  private static Element cib(String home, String property) {
    String text =
        """
        primitive power stonith:fence_test
        primitive db Dummy meta allow-migrate=true
        location home db 100: %s
        property stonith-enabled=true %s
        """
            .formatted(home, property);
    return assertDoesNotThrow(
        () -> ClusterReader.parse(text, "the test", ClusterReader.Status.NONE));
  }
}
