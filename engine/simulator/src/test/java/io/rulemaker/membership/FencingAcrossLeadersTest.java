package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Effect;
import io.rulemaker.membership.ScriptedCluster.QuorumOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a change of leader does not repeat a fencing. */
class FencingAcrossLeadersTest {
  private static final String POWER = "primitive power stonith:fence_virsh";
  private static final String STORAGE =
      "primitive power stonith:fence_scsi meta provides=unfencing";

  private static ScriptedCluster start(String configuration, String... members)
      throws CibException {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < members.length; i++) {
      text.append("node %d: %s%n".formatted(i + 1, members[i]));
    }
    text.append("primitive db Dummy op monitor interval=10s\n").append(configuration);
    Element cib = ClusterReader.parse(text.toString(), "the test", ClusterReader.Status.NONE);
    cib.getOrCreateChild("status");
    Set<QuorumOption> options = members.length == 2 ? Set.of(QuorumOption.TWO_NODE) : Set.of();
    ScriptedCluster cluster = new ScriptedCluster(options, CibWriter.write(cib), members);
    cluster.startAll();
    cluster.settle();
    cluster.fenced.clear();
    return cluster;
  }

  private static long fencingsOf(ScriptedCluster cluster, String node) {
    return cluster.fenced.stream()
        .map(Effect.FenceNode::request)
        .filter(request -> request.target().equals(node) && !request.unfences())
        .count();
  }

  @ParameterizedTest
  @CsvSource({"a, b, 3000", "a, b, 15000", "b, a, 3000", "b, a, 15000"})
  void targetThatReconnectsIsFencedOnce(String survivor, String target, long partitionMs)
      throws CibException {
    ScriptedCluster cluster = start(POWER + "\nlocation home db 100: " + survivor, "a", "b");
    cluster.fencingMs = 20_000;

    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(partitionMs);
    cluster.heal();
    cluster.run(300_000);

    assertEquals(1, fencingsOf(cluster, target));
    assertEquals(Set.of(survivor), cluster.nodesOf("db"));
  }

  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void storageFencingOfAReconnectedPeerIsNotRepeated(String survivor, String target)
      throws CibException {
    String devices =
        STORAGE.replace("power", "disks") + "\n" + POWER + "\nfencing_topology disks,power";
    ScriptedCluster cluster = start(devices + "\nlocation home db 100: " + survivor, "a", "b");
    cluster.fencingMs = 5_000;

    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(3_000);
    cluster.heal();
    cluster.run(300_000);

    assertEquals(1, fencingsOf(cluster, target));
  }

  @Test
  void targetThatRejoinsDuringASlowCallIsNotFencedByAnother() throws CibException {
    ScriptedCluster cluster = start(POWER + "\nlocation home db 100: a", "a", "b", "c");
    cluster.fencingMs = 80_000;

    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(8_000);
    cluster.heal();
    cluster.run(400_000);

    assertEquals(
        List.of("done"),
        cluster.machine("b").state().fencings().stream()
            .map(Reply.Fencing::outcome)
            .filter(it -> !it.equals("failed"))
            .toList());
  }

  /** Only c can use the device for d, so its call outlasts the leader. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nextLeaderWaitsForCallOfAnotherMember(boolean targetReboots) throws CibException {
    String devices =
        """
        primitive power stonith:fence_virsh params pcmk_host_list=d
        primitive other stonith:fence_virsh params pcmk_host_list="a b c e"
        location only-c power rule -inf: #uname ne c
        location home db 100: d
        """;
    ScriptedCluster cluster = start(devices, "a", "b", "c", "d", "e");
    cluster.fencingMs = 30_000;
    cluster.machine("d").powerOff();
    cluster.run(5_000);
    long before = fencingsOf(cluster, "d");

    cluster.machine("a").step(new MemberInput.Outranked("the test asks for another leader"));
    cluster.run(5_000);
    if (targetReboots) {
      cluster.machine("d").start();
    }
    cluster.run(5_000);

    assertEquals("b", cluster.machine("c").state().leader());
    assertEquals(Set.of(), cluster.nodesOf("db"));
    cluster.run(120_000);
    assertEquals(before, fencingsOf(cluster, "d"));
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @ParameterizedTest
  @CsvSource({POWER + ", a", POWER + ", b", STORAGE + ", a", STORAGE + ", c"})
  void leaderHandsOverBeforeOperatorFencesIt(String device, String client) throws CibException {
    ScriptedCluster cluster = start(device + "\nlocation home db 100: a", "a", "b", "c");
    cluster.fencingMs = 2_000;
    cluster.detectionMs = 10_000;

    cluster.machine(client).ask(new Command.FenceNow("a", "off", "drill"));
    cluster.run(4_000);

    assertEquals(1, cluster.nodesOf("db").size());
    assertFalse(cluster.nodesOf("db").contains("a"));
    cluster.run(60_000);
    assertEquals(1, fencingsOf(cluster, "a"));
    assertEquals(
        List.of("client 'drill'"),
        cluster.machine("b").state().fencings().stream()
            .filter(entry -> !entry.action().equals("on"))
            .map(Reply.Fencing::origin)
            .toList());
  }

  @Test
  void leaderIsFencedEvenIfNoOtherMemberCanTakeOver() throws CibException {
    ScriptedCluster cluster = start(POWER, "a", "b");
    cluster.machine("b").diskWorks(false);

    cluster.machine("a").ask(new Command.FenceNow("a", "off"));
    cluster.run(60_000);

    assertFalse(cluster.machine("a").up());
  }
}
