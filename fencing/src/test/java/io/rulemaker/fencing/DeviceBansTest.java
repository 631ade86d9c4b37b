package io.rulemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.scheduler.fence.FencingDigest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which location constraints prevent a node from using a fence device (L-28). */
class DeviceBansTest {
  private static final String CLUSTER =
      """
      node 1: n1 attributes rack=a
      node 2: n2
      primitive power stonith:fence_power
      primitive web ocf:heartbeat:Dummy
      """;

  private static Element cib(String rest) throws CibException {
    return ClusterReader.parse(CLUSTER + rest, "test", ClusterReader.Status.NODES_UP);
  }

  private static List<String> users(Element cib) {
    return Stream.of("n1", "n2")
        .filter(node -> FencingConfiguration.of(cib, 1, node, text -> {}).device("power") != null)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "location l power rule -inf: #uname eq n1",
        "location l power rule -inf: rack eq a",
        "location l power rule -inf: #uname eq n1 and date lt 2030-01-01",
        "location l power rule -inf: rack eq a and date spec years=1970",
        "location l /^pow/ -inf: n1",
        "location l { web power } -inf: n1",
        "tag devices power\nlocation l devices -inf: n1",
        "clone all power\nlocation l all rule -inf: #uname ne n2",
        "clone all power\nlocation l power -inf: n1"
      })
  void bannedNodeDoesNotUseDevice(String ban) throws CibException {
    assertEquals(List.of("n2"), users(cib(ban)));
    String withoutBan = ban.replaceFirst("location.*", "");
    assertNotEquals(FencingDigest.of(cib(withoutBan)), FencingDigest.of(cib(ban)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "location l /^web/ -inf: n1",
        "location l /.*/ -10: n1\nlocation m power 20: n1",
        "location l /.*/ role=Promoted -inf: n1",
        "location l power rule -inf: #uname eq n1 and date gt 2030-01-01",
        "location l power rule -inf: pingd lte 0 and defined pingd",
        "property symmetric-cluster=false",
        "rsc_defaults resource-stickiness=-100"
      })
  void deviceRemainsUsableWithoutBan(String rest) throws CibException {
    assertEquals(List.of("n1", "n2"), users(cib(rest)));
  }

  private static void setOnFirstNode(Element cib, String name, String value) {
    cib.child("status")
        .child("node_state")
        .getOrCreateChild("transient_attributes")
        .getOrCreateChild("instance_attributes", "t")
        .addPair("t-" + name, name, value);
  }

  @Test
  void standbyAndFailuresDoNotBanDevice() throws CibException {
    Element cib = cib("location l power rule -inf: rack eq b");
    setOnFirstNode(cib, "standby", "on");
    setOnFirstNode(cib, "fail-count-power#start_0", "INFINITY");
    assertEquals(List.of("n1", "n2"), users(cib));
  }

  @ParameterizedTest
  @CsvSource({
    "-inf: link eq down, link, down, n2",
    "-inf: rack eq b, rack, b, n2",
    "-inf: not_defined pingd or pingd lte 0, pingd, 100, n1",
    "weight: defined weight, weight, -5, n2"
  })
  void transientAttributeBansDevice(String rule, String name, String value, String user)
      throws CibException {
    Element cib = cib("location l power rule " + rule);
    setOnFirstNode(cib, name, value);
    assertEquals(List.of(user), users(cib));
  }

  @Test
  void ruleOnTransientAttributeIsSkippedIfStatusIsUnknown() throws CibException {
    Element cib = cib("location l power rule -inf: not_defined pingd");
    cib.child("status").detach();
    assertEquals(List.of("n1", "n2"), users(cib));
  }

  @Test
  void deviceThatIsBannedEverywhereForNowIsStillRequiredForUnfencing() throws CibException {
    Element cib = cib("location l power rule -inf: date lt 2030-01-01");
    FencingConfiguration configured = FencingConfiguration.of(cib, 1, "n1", text -> {});
    assertEquals(List.of(), configured.devices());
    assertEquals(1, configured.foreignDevices().size());
  }

  @Test
  void digestIgnoresConstraintsOfOtherResources() throws CibException {
    Element cib = cib("location l /^web/ -inf: n1\nlocation m { web } -inf: n2");
    assertEquals(FencingDigest.of(cib("")), FencingDigest.of(cib));
  }
}
