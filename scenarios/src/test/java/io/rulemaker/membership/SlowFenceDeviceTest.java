package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.scheduler.status.RecordedEvent;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests fence devices that take longer than the controller waits for a result, which is 120 s. */
class SlowFenceDeviceTest {
  private static final long FENCING_MS = 300_000;

  private static final String DEVICE =
      """
      type="fence_test"><instance_attributes id="p">
        <nvpair id="p1" name="pcmk_reboot_timeout" value="900s"/>
      </instance_attributes></primitive>
      """;

  @Test
  void fencesNodeOnceAndRecoversAsSoonAsDeviceResponds() {
    String cib = ScriptedCluster.cib(true, "c").replace("type=\"fence_test\"/>", DEVICE);
    ScriptedCluster cluster = new ScriptedCluster(false, false, cib, "a", "b", "c");
    cluster.startAll();
    cluster.settle();
    assertTrue(cluster.machine("c").running().contains("db"));
    cluster.virtual.fencer().setExtraLatency(FENCING_MS);

    cluster.machine("c").powerOff();
    cluster.run(FENCING_MS);
    assertEquals(Set.of(), cluster.nodesOf("db"));
    cluster.run(5_000);

    assertEquals(1, cluster.nodesOf("db").size());
    assertEquals(1, cluster.fenced.size());
    assertEquals(
        1,
        RecordedEvent.in(cluster.machine("a").state().cib()).stream()
            .filter(event -> event.type() == RecordedEvent.Type.NODE_FENCED)
            .count());
  }
}
