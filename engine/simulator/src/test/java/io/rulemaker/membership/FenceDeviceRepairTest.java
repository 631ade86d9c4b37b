package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;
import static io.rulemaker.membership.ScriptedCluster.QuorumOption.WAIT_FOR_ALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests fixing a misconfigured fence device during a failover. Node b has failed while running db,
 * but is missing from the device's host list.
 */
class FenceDeviceRepairTest {
  private ScriptedCluster cluster;
  private ScriptedCluster.Machine a;

  private static String cib(String hosts) {
    String device =
        """
        <primitive id="power" class="stonith" type="fence_test"><instance_attributes id="p">
          <nvpair id="hosts" name="pcmk_host_list" value="%s"/>
        </instance_attributes></primitive>
        """;
    return ScriptedCluster.cib(true, "b")
        .replaceFirst("<primitive id=\"power\"[^>]*>", device.formatted(hosts));
  }

  private void start(String hosts, String... nodes) {
    cluster =
        new ScriptedCluster(
            nodes.length == 2 ? Set.of(TWO_NODE, WAIT_FOR_ALL) : Set.of(WAIT_FOR_ALL),
            cib(hosts),
            nodes);
    cluster.startAll();
    cluster.settle();
    a = cluster.machine("a");
    assertEquals(Set.of("b"), cluster.nodesOf("db"));
  }

  private void loseB(String... nodes) {
    start("a typo", nodes);
    cluster.machine("b").powerOff();
    cluster.run(20_000);
    assertEquals(Set.of(), cluster.nodesOf("db"));
  }

  private static Command change(ScriptedCluster.Machine at, String from, String to) {
    String text = ScriptedCluster.text(at.state().cib());
    assertTrue(text.contains(from), text);
    Element configuration = TestDocuments.parse(text.replace(from, to)).child("configuration");
    return new Command.ChangeConfiguration(null, configuration.copy(), "a change", "the test");
  }

  private Reply answerWithinTwoSeconds(Command command) {
    long request = a.ask(command);
    cluster.run(2_000);
    return a.reply(request);
  }

  private static boolean stores(ScriptedCluster.Machine machine, String text) {
    return ScriptedCluster.text(machine.disk().cib()).contains(text);
  }

  @Test
  void commitsDeviceFixAfterUsingItToFencePeer() {
    loseB("a", "b");
    assertInstanceOf(Reply.Done.class, answerWithinTwoSeconds(change(a, "a typo", "a b")));
    cluster.until(() -> cluster.nodesOf("db").equals(Set.of("a")));
    cluster.machine("b").start();
    cluster.settle();
    assertTrue(stores(a, "\"a b\"") && stores(cluster.machine("b"), "\"a b\""));
  }

  @Test
  void commitsDeviceFixBeforeFencingInThreeMemberCluster() {
    loseB("a", "b", "c");
    assertInstanceOf(Reply.Done.class, answerWithinTwoSeconds(change(a, "a typo", "a b")));
    cluster.run(2_000);
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void rejectsDeviceFixWithoutPersistingItIfFencingStillFails() {
    loseB("a", "b");
    Reply reply = answerWithinTwoSeconds(change(a, "a typo", "a wrong"));
    assertTrue(
        assertInstanceOf(Reply.Refused.class, reply)
            .text()
            .contains("no fence device can fence 'b'"),
        reply.toString());
    cluster.machine("b").start();
    cluster.settle();
    assertFalse(stores(a, "wrong"));
  }

  @Test
  void rejectsUnrelatedChangeImmediatelyWithoutFencing() {
    loseB("a", "b");
    int attempts = cluster.fenced.size();
    Reply reply = answerWithinTwoSeconds(change(a, "interval=\"10s\"", "interval=\"11s\""));
    assertTrue(
        assertInstanceOf(Reply.Refused.class, reply).text().contains("fence confirm b"),
        reply.toString());
    assertEquals(attempts, cluster.fenced.size());
  }

  @Test
  void commitsDeviceFixOnOnlyOneSideOfPartition() {
    start("typo", "a", "b");
    ScriptedCluster.Machine b = cluster.machine("b");
    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(20_000);
    long ofA = a.ask(change(a, "typo", "a b from-a"));
    long ofB = b.ask(change(b, "typo", "a b from-b"));
    cluster.run(5_000);
    boolean aWon = a.reply(ofA) instanceof Reply.Done;
    assertEquals(!aWon, b.reply(ofB) instanceof Reply.Done);
    cluster.heal();
    (aWon ? b : a).start();
    cluster.settle();
    String winner = aWon ? "from-a" : "from-b";
    assertTrue(stores(a, winner) && stores(b, winner));
  }
}
