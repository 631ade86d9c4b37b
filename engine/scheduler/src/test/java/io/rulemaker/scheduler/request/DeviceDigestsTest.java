package io.rulemaker.scheduler.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the device digests that an unfencing operation passes to its target (F-28, F-30). */
class DeviceDigestsTest {
  private static final String CIB =
      """
      <cib validate-with='pacemaker-3.9' have-quorum='1' crm_feature_set='3.20.0'><configuration>
        <crm_config/><nodes><node id='1' uname='n1'/></nodes>
        <resources><primitive id='disk' class='stonith' type='fence_scsi'>
          <meta_attributes id='m'><nvpair id='m1' name='provides' value='unfencing'/>
            <nvpair id='m2' name='requires' value='unfencing'/></meta_attributes>
          <instance_attributes id='i'><nvpair id='i1' name='devices' value='DEVICES'/>
            <nvpair id='i2' name='password' value='PASSWORD'/></instance_attributes>
        </primitive></resources><constraints/>
      </configuration><status>
        <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'/>
      </status></cib>
      """;

  private static final Scheduler SCHEDULER = new Scheduler(PolicySet.builtIn());

  private static ClusterSnapshot snapshot(String devices, String password) throws CibException {
    String text = CIB.replace("DEVICES", devices).replace("PASSWORD", password);
    return new ClusterSnapshot(CibReader.parse(text, "test"), 1_700_000_000L);
  }

  /** Returns a cluster whose node was unfenced while the password was {@code old}. */
  private static ClusterSnapshot unfenced(String password) throws CibException {
    GraphAction earlier = unfencing("/dev/sda", "old");
    ClusterSnapshot snapshot = snapshot("/dev/sda", password);
    Element state = snapshot.cib().child("status").child("node_state");
    Element set = state.getOrCreateChild("transient_attributes").add("instance_attributes", "t");
    set.add("nvpair", "t1").set("name", "#node-unfenced").set("value", "1");
    set.add("nvpair", "t2").set("name", "#digests-secure").set("value", secure(earlier));
    set.add("nvpair", "t3")
        .set("name", "#digests-all")
        .set("value", earlier.meta().get("digests_all"));
    return snapshot;
  }

  private static List<GraphAction> fencings(Scheduler scheduler, ClusterSnapshot snapshot) {
    return scheduler.schedule(snapshot).graph().actions().stream()
        .filter(GraphAction::isFencing)
        .toList();
  }

  private static GraphAction unfencing(String devices, String password) throws CibException {
    return unfencing(snapshot(devices, password));
  }

  private static GraphAction unfencing(ClusterSnapshot snapshot) {
    List<GraphAction> fencings = fencings(SCHEDULER, snapshot);
    assertEquals(1, fencings.size());
    assertEquals("on", fencings.get(0).meta().get("stonith_action"));
    return fencings.get(0);
  }

  private static String secure(GraphAction action) {
    return action.meta().get("digests_secure");
  }

  @Test
  void passwordChangeAffectsFullDigestButNotSecureDigest() throws CibException {
    GraphAction before = unfencing("/dev/sda", "old");
    GraphAction after = unfencing("/dev/sda", "new");
    assertNotEquals(before.meta().get("digests_all"), after.meta().get("digests_all"));
    assertTrue(secure(before).startsWith("disk:fence_scsi:"), secure(before));
    assertEquals(secure(before), secure(after));
  }

  @Test
  void diskChangeAffectsSecureDigest() throws CibException {
    assertNotEquals(secure(unfencing("/dev/sda", "p")), secure(unfencing("/dev/sdb", "p")));
  }

  @Test
  void unfencesAgainOnlyIfPasswordHasChanged() throws CibException {
    assertEquals(List.of(), fencings(SCHEDULER, unfenced("old")));
    assertEquals("n1", unfencing(unfenced("new")).node());
  }

  @Test
  void ignoresPasswordInSanitizedInput() throws CibException {
    assertEquals(List.of(), fencings(SCHEDULER.forSanitizedInput(), unfenced("****")));
  }

  @Test
  void passwordChangeDoesNotMakeOptionalRebootRequired() throws CibException {
    Cluster cluster = SCHEDULER.observe(unfenced("new"));
    Node node = cluster.nodes.named("n1");
    assertFalse(FenceRequests.operation(cluster, node, "reboot", true, null, false).required());
  }
}
