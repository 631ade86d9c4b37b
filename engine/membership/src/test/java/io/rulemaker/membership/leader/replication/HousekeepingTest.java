package io.rulemaker.membership.leader.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.cib.Element;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;
import java.time.ZoneId;
import java.util.List;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;

/** Tests the entries that a leader adds to a configuration. */
class HousekeepingTest {

  private static ZoneId decidedIn(Element cib) {
    return new Cluster(cib, 0, PolicySet.builtIn()).zone;
  }

  @Test
  void decisionsUseTimeZoneRecordedByFirstLeader() {
    Element cib = new Element("cib");
    Element configuration = cib.getOrCreateChild("configuration");

    Housekeeping.complete(configuration, List.of("n1"), false, "c", ZoneId.of("Asia/Tokyo"));
    Housekeeping.complete(configuration, List.of("n1"), false, "c", ZoneId.of("America/Lima"));

    assertEquals(ZoneId.of("Asia/Tokyo"), decidedIn(cib));
  }

  @Test
  void decisionsUseLocalTimeZoneIfNoneIsRecorded() {
    TimeZone here = TimeZone.getDefault();
    try {
      TimeZone.setDefault(TimeZone.getTimeZone("America/Lima"));
      assertEquals(ZoneId.of("America/Lima"), decidedIn(new Element("cib")));
    } finally {
      TimeZone.setDefault(here);
    }
  }
}
