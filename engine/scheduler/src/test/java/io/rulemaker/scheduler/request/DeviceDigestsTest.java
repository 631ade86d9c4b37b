package io.rulemaker.scheduler.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Scheduler;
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

  private static GraphAction unfencing(String devices, String password) throws CibException {
    String text = CIB.replace("DEVICES", devices).replace("PASSWORD", password);
    List<GraphAction> fencings =
        new Scheduler(PolicySet.builtIn())
                .schedule(new ClusterSnapshot(CibReader.parse(text, "test"), 1_700_000_000L))
                .graph()
                .actions()
                .stream()
                .filter(GraphAction::isFencing)
                .toList();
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
}
