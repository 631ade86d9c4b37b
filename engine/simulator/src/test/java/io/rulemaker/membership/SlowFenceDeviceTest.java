package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Effect;
import io.rulemaker.scheduler.status.RecordedEvent;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests fence devices that take longer than the controller waits for a result, which is 120 s. */
class SlowFenceDeviceTest {
  private static final long FENCING_MS = 300_000;

  private static final String BANNED_FROM_LEADER =
      "<rsc_location id='ban' rsc='power' node='a' score='-INFINITY'/>";

  private static final String TIMEOUTS =
      """
      <instance_attributes id="p">
        <nvpair id="p1" name="pcmk_reboot_timeout" value="900s"/>
        <nvpair id="p2" name="pcmk_on_timeout" value="900s"/>
      </instance_attributes></primitive>
      """;

  private static ScriptedCluster create(String agent, String meta, String constraints) {
    String cib =
        ScriptedCluster.cib(true, "c")
            .replace("fence_test\"/>", agent + "\">" + meta + TIMEOUTS)
            .replace("</constraints>", constraints + "</constraints>");
    return new ScriptedCluster(cib, "a", "b", "c");
  }

  /** Returns a cluster in which db runs on c, and whose device is slow from now on. */
  private static ScriptedCluster start(String constraints) {
    ScriptedCluster cluster = create("fence_test", "", constraints);
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    cluster.virtual.fencer().setExtraLatency(FENCING_MS);
    return cluster;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", BANNED_FROM_LEADER})
  void fencesNodeOnceAndRecoversAsSoonAsDeviceResponds(String constraints) {
    ScriptedCluster cluster = start(constraints);

    cluster.machine("c").powerOff();

    assertRecoversAfterOneFencing(cluster);
  }

  /** The leader sends a fencing again if its result has not arrived, but may be on its way. */
  @Test
  void followerIgnoresRepetitionOfCompletedFencing() {
    ScriptedCluster cluster = start(BANNED_FROM_LEADER);
    cluster.machine("c").powerOff();
    cluster.run(FENCING_MS + 5_000);
    Effect.FenceNode completed = cluster.fenced.get(cluster.fenced.size() - 1);
    cluster.fenced.clear();

    cluster.machine("b").step(new MemberInput.MessageReceived("a", completed));
    cluster.run(1_000);

    assertEquals(List.of(), cluster.fenced);
  }

  /** The fenced follower is never reported as lost, and its result no longer arrives. */
  @ParameterizedTest
  @ValueSource(strings = {"off", "reboot"})
  void reassignsFencingWhoseFencerIsFenced(String action) {
    String cib =
        ScriptedCluster.cib(true, "e")
            .replace("</constraints>", BANNED_FROM_LEADER + "</constraints>");
    ScriptedCluster cluster = new ScriptedCluster(cib, "a", "b", "c", "d", "e");
    cluster.startAll();
    cluster.settle();
    assertEquals(Set.of("e"), cluster.nodesOf("db"));
    cluster.virtual.fencer().setExtraLatency(FENCING_MS);
    cluster.machine("e").powerOff();
    cluster.until(() -> cluster.fenced.size() == 2); // b has taken over from a.
    cluster.run(1_000);
    cluster.virtual.fencer().setExtraLatency(0);

    cluster.machine("a").answer(new Command.FenceNow("b", action));
    cluster.run(5_000);

    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }

  @Test
  void sharesFencingThatOperatorRequested() {
    ScriptedCluster cluster = start("");

    cluster.machine("a").ask(new Command.FenceNow("c", "reboot"));
    cluster.machine("c").powerOff();

    assertRecoversAfterOneFencing(cluster);
  }

  private static void assertRecoversAfterOneFencing(ScriptedCluster cluster) {
    cluster.run(FENCING_MS);
    assertEquals(Set.of(), cluster.nodesOf("db"));
    cluster.run(5_000);
    assertEquals(1, cluster.nodesOf("db").size());
    cluster.run(2 * FENCING_MS);
    assertEquals(
        1,
        RecordedEvent.in(cluster.machine("a").state().cib()).stream()
            .filter(event -> event.type() == RecordedEvent.Type.NODE_FENCED)
            .count());
  }

  @Test
  void usesReplacedDeviceWhileOldOneStillHangs() {
    ScriptedCluster cluster = start("");
    cluster.machine("c").powerOff();
    cluster.run(10_000);
    cluster.virtual.fencer().setExtraLatency(0);
    Element configuration = cluster.machine("a").state().cib().child("configuration").copy();
    configuration.child("resources").children("primitive").get(1).set("id", "replacement");

    cluster
        .machine("a")
        .answer(new Command.ChangeConfiguration(null, configuration, "a device", "the test"));
    cluster.run(120_000);

    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void doesNotRetryFailedFencingOnAnotherNodeAfterTargetHasRebooted() {
    ScriptedCluster cluster = start("");
    cluster.fencingWorks(false);
    cluster.machine("c").powerOff();
    cluster.run(10_000);
    cluster.machine("c").start();
    cluster.run(10_000);
    cluster.fenced.clear();

    cluster.run(4 * FENCING_MS);

    assertEquals(List.of(), cluster.fenced);
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
  }

  @Test
  void startsResourcesAfterSlowUnfencing() {
    String meta =
        "<meta_attributes id='q'><nvpair id='q1' name='provides' value='unfencing'/></meta_attributes>";
    ScriptedCluster cluster = create("fence_scsi", meta, "");
    cluster.virtual.fencer().setExtraLatency(FENCING_MS);

    cluster.startAll();
    cluster.run(FENCING_MS);
    assertEquals(Set.of(), cluster.nodesOf("db"));
    cluster.run(30_000);

    assertTrue(cluster.machine("c").running().contains("db"), cluster.describe());
  }
}
