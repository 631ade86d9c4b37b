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
    TimeZone here = TimeZone.getDefault();
    Element cib = new Element("cib");
    try {
      TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
      Housekeeping.complete(cib.getOrCreateChild("configuration"), List.of("n1"), false, "c");
      TimeZone.setDefault(TimeZone.getTimeZone("America/Lima"));
      Housekeeping.complete(cib.getOrCreateChild("configuration"), List.of("n1"), false, "c");
      assertEquals(ZoneId.of("Asia/Tokyo"), decidedIn(cib));
      assertEquals(
          ZoneId.of("America/Lima"),
          decidedIn(new Element("cib")),
          "the default is the local time zone");
    } finally {
      TimeZone.setDefault(here);
    }
  }
}
