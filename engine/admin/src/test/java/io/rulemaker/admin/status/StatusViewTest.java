package io.rulemaker.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests when the status reports the offline node n3 as unknown. */
class StatusViewTest {
  private final FakeCluster cluster = new FakeCluster();

  @Test
  void connectedNodeIsUnknownUntilItHasJoined() {
    assertEquals(Set.of("n3"), unknownNodes());

    cluster.members = List.of("n1", "n2");
    assertEquals(Set.of(), unknownNodes());
  }

  @Test
  void nodeThatIsOnlyAssumedDownIsUnknown() {
    cluster.members = List.of("n1", "n2");
    cluster
        .cib
        .child("configuration")
        .child("crm_config")
        .child("cluster_property_set")
        .add("nvpair", "o3")
        .set("name", "startup-fencing")
        .set("value", "false");
    assertEquals(Set.of("n3"), unknownNodes());

    new NodeRecords(Map.of("n3", NodeRecord.NONE.confirmedDown())).writeTo(cluster.cib);
    assertEquals(Set.of(), unknownNodes());
  }

  private Set<String> unknownNodes() {
    return StatusView.of(cluster.state()).uncertainty().nodes();
  }
}
