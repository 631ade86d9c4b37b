package io.rulemaker.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.admin.FakeCluster;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.controller.port.NearMissSummary;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting;
import io.rulemaker.scheduler.fence.FencingDigest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies that {@code status} and {@code explain} report when, and why, the cluster needs operator
 * action.
 */
class StatusHintsTest extends LiveConnectionTest {
  private static final String NOTHING_STARTS = "No resources can start or stop: fencing is enabled";

  /**
   * Sets up a cluster with fencing enabled and a fence device for the given hosts. Node n1, which
   * runs the group web, has failed.
   */
  private void lostWithDeviceFor(String hosts) {
    String member = "crmd=\"online\" join=\"member\" expected=\"member\"";
    String device =
        """
        <primitive id="power" class="stonith" type="fence_x">
          <instance_attributes id="power-i">
            <nvpair id="power-h" name="pcmk_host_list" value="%s"/>
          </instance_attributes>
        </primitive></resources>"""
            .formatted(hosts);
    String ran =
        """
        <lrm_resource id="power" class="stonith" type="fence_x">
          <lrm_rsc_op id="power_last_0" operation_key="power_start_0" operation="start" transition-key="2:3:0:1" transition-magic="0:0;2:3:0:1" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1795000000"/>
        </lrm_resource>""";
    cluster.members = List.of("n2", "n3");
    cluster.cib =
        FakeCluster.read(
            FakeCluster.DOCUMENT
                .replace("name=\"stonith-enabled\" value=\"false\"", "name=\"a\" value=\"b\"")
                .replace("</resources>", device)
                .replace("<lrm_resources>", "<lrm_resources>" + ran)
                .replaceFirst(
                    "in_ccm=\"true\" " + member,
                    "in_ccm=\"false\" crmd=\"offline\" join=\"down\" expected=\"member\""));
  }

  @Test
  void statusExplainsThatNothingStartsWithoutFenceDevice() {
    assertFalse(ok("status").contains(NOTHING_STARTS), output);
    ok("property", "set", "--force", "stonith-enabled=true");
    assertTrue(ok("status").contains(NOTHING_STARTS), output);
  }

  /** Sets up a cluster with one member and no resources. */
  private void newCluster() {
    cluster.members = List.of("n1");
    cluster.cib =
        FakeCluster.read(
            """
            <cib validate-with="pacemaker-4.0" epoch="1" have-quorum="1" dc-uuid="1">
              <configuration><nodes><node id="1" uname="n1"/></nodes></configuration>
              <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status>
            </cib>""");
  }

  private void enableWatchdogFencing() {
    ok("property", "set", "--force", "have-watchdog=true", "stonith-watchdog-timeout=-1");
  }

  @Test
  void statusOfNewClusterAsksForFencing() {
    newCluster();
    assertTrue(ok("status").contains("Fencing is not configured"), output);
    assertFalse(output.contains("Healthy"), output);
  }

  @Test
  void memberWithoutConfigurationDoesNotAskForFencing() {
    cluster.cib =
        FakeCluster.read("<cib validate-with='pacemaker-4.0'><configuration/><status/></cib>");
    assertFalse(ok("status").contains("Fencing is not configured"), output);
  }

  @Test
  void doesNotReportHealthyWhileWitnessIsDisconnected() {
    newCluster();
    enableWatchdogFencing();
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", false, 0, "no response"));
    assertFalse(ok("status").contains("Healthy"), output);
  }

  @Test
  void warnsAsSoonAsWitnessIsDisconnected() throws Exception {
    newCluster();
    enableWatchdogFencing();
    cluster.playLosses();
    cluster.voting = new Voting(List.of(), Voting.WitnessVerdict.WOULD_GRANT);
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", false, 0, "no response"));
    assertTrue(ok("status").contains("single failure: no, the witness's vote"), output);
    assertEquals(1, run("status", "--simple"));
    assertTrue(output.contains("CLUSTER WARN: no witness vote"), output);
  }

  @Test
  void doesNotAdviseFenceConfirmIfWitnessRefusesItsVote() {
    newCluster();
    cluster.cib.child("configuration").child("nodes").add("node", "2").set("uname", "n2");
    cluster.quorate = false;
    cluster.voting = new Voting(List.of(), Voting.WitnessVerdict.OUTDATED);
    assertTrue(ok("status").contains("cluster recover"), output);
    assertFalse(output.contains("fence confirm"), output);
  }

  @Test
  void doesNotReportHealthyWhileWitnessHasNoVote() {
    newCluster();
    enableWatchdogFencing();
    cluster.voting = new Voting(List.of(), Voting.WitnessVerdict.NOT_A_VOTER);
    assertFalse(ok("status").contains("Healthy"), output);
  }

  @Test
  void showsRecentNearMissesAndStaysHealthy() {
    newCluster();
    enableWatchdogFencing();
    long nowMs = System.currentTimeMillis();
    cluster.nearMisses.add(new NearMissSummary(new NearMiss("n2", 4_200, 4_100), nowMs, 1, 1));
    cluster.nearMisses.add(new NearMissSummary(new NearMiss("n3", 5_000, 0), nowMs, 1, 0));
    cluster.nearMisses.add(
        new NearMissSummary(new NearMiss("old", 5_000, 0), nowMs - 3_600_000, 1, 0));

    assertTrue(ok("status").contains("Healthy: no pending actions"), output);
    assertTrue(
        output.contains("Near miss: n2 was silent for 4200 ms (this host stalled for 4100 ms) at "),
        output);
    assertTrue(output.contains("n3 was silent for 5000 ms (this host did not stall)"), output);
    assertFalse(output.contains("old was silent"), output);
    String json = ok("status", "--output-as=json").replaceAll("\\s", "");
    assertTrue(json.contains("\"silentMs\":4200,\"localStallMs\":4100"), json);
    assertFalse(json.contains("\"old\""), json);
  }

  @Test
  void reportsHealthyOnlyIfNothingNeedsAttention() {
    newCluster();
    enableWatchdogFencing();
    assertTrue(ok("status").contains("Healthy: no pending actions"), output);
    cluster.settled = false;
    assertTrue(ok("status").contains("Transition: in progress"), output);
    cluster.settled = true;
    cluster.quorate = false;
    assertTrue(ok("status").contains("Transition: no pending actions"), output);
  }

  @Test
  void statusWarnsAfterOutagesWhileFencingIsDisabled() {
    assertTrue(
        ok("status").matches("OUTAGE: db .*\n\nWARNING: Fencing is disabled\\.(?s).*"), output);
    assertTrue(ok("status", "--output-as=json").contains("fencing-disabled"), output);
    ok("property", "set", "--force", "stonith-enabled=true");
    assertFalse(ok("status").contains("WARNING"), output);
  }

  @Test
  void fencingCountsAsVerifiedOnlyIfItSucceededWithCurrentDeviceSettings() {
    lostWithDeviceFor("n1 n2 n3");
    long now = System.currentTimeMillis();
    String digest = FencingDigest.of(cluster.cib);
    cluster.fencings.add(
        new Reply.Fencing("n1", "on", "n2", now, "done", "", 0, digest, null, false, false));
    assertTrue(ok("status").contains("n1 never"), output);
    Reply.Fencing done =
        new Reply.Fencing("n1", "off", "n2", now, "done", "", 0, digest, null, false, false);
    cluster.fencings.add(done);
    assertFalse(ok("status").contains("n1 never"), output);
    cluster.fencings.add(new Reply.Fencing("n1", "off", "n2", now, "failed", "", 0));
    assertTrue(ok("status").contains("n1 never"), output);
    cluster.fencings.add(done);
    ok("resource", "param", "power", "password=other");
    assertTrue(ok("status").contains("n1 never"), output);
  }

  @Test
  void suggestsFenceConfirmAfterFencingFails() {
    lostWithDeviceFor("n2 n3");
    String command = "'rulemaker fence confirm n1 --force'";
    cluster.fencings.add(new Reply.Fencing("n1", "reboot", "n2", 1, "pending", "", 0));
    assertFalse(ok("status").contains(command), output);
    cluster.fencings.add(new Reply.Fencing("n1", "reboot", "n2", 1, "failed", "", 0));
    assertTrue(ok("status").contains(command), output);
    assertTrue(
        ok("explain", "--live", "vip").contains("waits for the fencing of n1, but no fence"),
        output);
  }

  @Test
  void partitionWithoutQuorumDoesNotSuggestFencingTheOthers() {
    lostWithDeviceFor("n1 n2 n3");
    cluster.fencings.add(new Reply.Fencing("n1", "reboot", "n2", 1, "failed", "", 0));
    cluster.quorate = false;
    assertFalse(ok("status").contains("fence node n1"), output);
  }

  @Test
  void clusterWithOnlyWatchdogsHasNoDeviceToVerifyOrRepair() {
    lostWithDeviceFor("n1 n2 n3");
    ok("property", "set", "--force", "have-watchdog=true", "stonith-watchdog-timeout=-1");
    cluster.cib.child("configuration").child("resources").children("primitive").stream()
        .filter(resource -> resource.id().equals("power"))
        .forEach(Element::detach);
    cluster.fencings.add(new Reply.Fencing("n1", "reboot", "n2", 1, "failed", "", 0));
    assertTrue(ok("status").contains("Fix the cause (see 'rulemaker fence history')"), output);
    assertFalse(output.contains("Fencing last verified"), output);
  }

  @Test
  void showsRepeatedFencingFailuresAsOneEntry() {
    lostWithDeviceFor("n1 n2 n3");
    assertTrue(ok("explain", "--live", "web").contains("only after the fencing of n1"), output);
    for (int second = 1; second <= 3; second++) {
      cluster.fencings.add(
          new Reply.Fencing("n1", "reboot", "n2", second * 1000, "failed", "no answer", 0));
    }
    String shown = ok("status");
    assertTrue(shown.contains("00:00:03Z' (no answer), repeated 3 times"), shown);
    assertFalse(shown.contains("00:00:02Z"), shown);
  }

  @Test
  void statusWithoutQuorumNamesMissingNodesAndRemedy() {
    String command = "'rulemaker fence confirm n2 --force'";
    cluster.cib = FakeCluster.read(FakeCluster.DOCUMENT.replaceAll("<node id=\"3\"[^>]*/>", ""));
    cluster.members = List.of("n1");
    assertFalse(ok("status").contains(command), output);
    cluster.quorate = false;
    assertTrue(ok("status").contains(command), output);
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", false, 0, "refused"));
    assertFalse(ok("status").contains(command), "one vote of three is no quorum");
    assertTrue(output.contains("No quorum without n2 or the witness"), output);
    cluster.links.clear();
    cluster.cib = FakeCluster.read(FakeCluster.DOCUMENT);
    assertFalse(
        ok("status").contains(command), "a confirmation for one of three nodes is not enough");
    assertTrue(output.contains("No quorum without n2, n3"), output);
  }

  @Test
  void statusOfIsolatedNodeBlamesBrokersInsteadOfHosts() {
    cluster.members = List.of("n1");
    cluster.quorate = false;
    cluster.links.add(new PeerLink(PeerLink.BROKERS, 0, "k:9092", false, 0, "wrong password"));

    assertFalse(ok("status").contains("Power on"), output);
    assertTrue(output.contains("Restore access to the Kafka brokers at k:9092"), output);
    assertTrue(output.contains("cannot see them: wrong password"), output);
  }

  @Test
  void statusReportsWhetherWitnessWouldGrantVote() {
    cluster.links.add(new PeerLink(PeerLink.WITNESS, 0, "w:7820", true, 0));
    for (Voting.WitnessVerdict verdict : Voting.WitnessVerdict.values()) {
      cluster.voting = new Voting(List.of(), verdict);
      boolean grants = ok("status").contains("w:7820 has a vote");
      assertEquals(verdict == Voting.WitnessVerdict.WOULD_GRANT, grants, output);
      assertEquals(
          verdict == Voting.WitnessVerdict.OUTDATED, output.contains("is outdated"), output);
      assertFalse(output.contains("cluster recover"), output);
    }
  }

  @Test
  void statusAdvisesDisasterRecoveryOnlyWithoutQuorum() {
    cluster.voting = new Voting(List.of("n2", "n3"), null);
    assertTrue(ok("status").contains("Recovering (no vote yet): n2, n3"), output);
    assertFalse(output.contains("cluster recover"), output);
    cluster.quorate = false;
    assertTrue(ok("status").contains("rulemaker cluster recover"), output);
  }

  @ParameterizedTest
  @CsvSource({
    "n1 m2, n1, false",
    "n1 m2 m3, n1, false",
    "n1 m2 m3, n1 m2, true",
    "n1 n2 n3, n2, false",
    "n1 n2 n3, n2 n3, true"
  })
  void statusAdvisesDisasterRecoveryOnlyIfIntactMembersAreNoQuorum(
      String members, String recovering, boolean advised) {
    List<String> names = List.of(members.split(" "));
    Members.first(names, Map.of(), names.size() == 2).writeTo(cluster.cib);
    cluster.quorate = false;
    cluster.voting = new Voting(List.of(recovering.split(" ")), null);

    assertEquals(advised, ok("status").contains("cluster recover"), output);
    assertEquals(!cluster.members.containsAll(names), output.contains("the other members"), output);
  }

  @Test
  void doesNotTreatMemberThatRejectsKeyAsLost() {
    newCluster();
    cluster.cib.child("configuration").child("nodes").add("node", "2").set("uname", "n2");
    cluster.quorate = false;
    cluster.links.add(new PeerLink("n2", 0, "n2:7800", false, 0, PeerLink.REJECTED + "old key"));

    assertTrue(ok("status").contains("Fix the authentication failure"), output);
    assertFalse(output.contains("fence confirm") || output.contains("Power on"), output);
    cluster.voting = new Voting(List.of(), Voting.WitnessVerdict.OUTDATED);
    assertFalse(ok("status").contains("cluster recover"), output);
  }

  @Test
  void doesNotReportRecoveredFenceDeviceAsMultipleActive() {
    lostWithDeviceFor("n1 n2 n3");
    assertTrue(ok("status").matches("(?s).*power[^\n]*Started \\[ n1 n2 \\].*"), output);
    assertFalse(output.contains("active on several nodes"), output);
  }

  @Test
  void suggestsFixWhenAllNodesAreInStandbyOrMaintenance() {
    assertFalse(ok("status").contains("are in standby, so"), output);
    cluster.carriesOut = true;
    ok("node", "standby", "--all", "--force");
    assertTrue(ok("status").contains("are in standby, so web"), output);
    assertTrue(output.contains("'rulemaker node online n1'"), output);
    assertTrue(ok("verify", "--live").contains("are in standby, so web"), output);
    String first = ok("explain", "--live", "web").lines().findFirst().orElseThrow();
    assertTrue(
        first.matches(
            "web is stopped because all .*nodes are in standby: run .rulemaker"
                + " node online n1.*"),
        first);
    ok("property", "set", "--force", "maintenance-mode=true");
    first = ok("explain", "--live", "web").lines().findFirst().orElseThrow();
    assertTrue(first.contains("'rulemaker property set maintenance-mode=false'"), first);
  }

  @Test
  void advisesCheckingPowerOfMissingNodesWhenQuorumIsLost() {
    lostWithDeviceFor("n1 n2 n3");
    cluster.members = List.of("n2");
    cluster.quorate = false;
    String cib = CibWriter.write(cluster.cib).replace("have-quorum=\"1\"", "have-quorum=\"0\"");
    cluster.cib = FakeCluster.read(cib.replaceAll("(?s)<status>.*</status>", "<status/>"));
    assertTrue(ok("status").contains("'rulemaker fence check' shows their power state"), output);
    String first = ok("explain", "--live", "web").lines().findFirst().orElseThrow();
    assertTrue(
        first.startsWith("web is stopped because the partition has no quorum: n1 and n2"), first);
  }

  @Test
  void reportsDeviceThatFailedBeforeFallbackSucceeded() {
    lostWithDeviceFor("n1 n2 n3");
    String detail = "fell back after the failure of device 'power': timed out";
    String digest = FencingDigest.of(cluster.cib);
    long now = System.currentTimeMillis();
    cluster.fencings.add(
        new Reply.Fencing("n1", "off", "n2", now, "done", detail, 0, digest, null, true, false));

    assertTrue(ok("status").contains("Fencing of n1 " + detail + ". Repair the failed"), output);
    assertTrue(output.contains("n1 never"), output);
  }

  @Test
  void showsResourcesOfUnfencedNodeAsUnknown() {
    lostWithDeviceFor("n1 n2 n3");

    assertTrue(ok("status").contains("UNKNOWN, last Started n1"), output);
    assertFalse(output.contains("\t Started n1") || output.contains("STALE"), output);
    assertTrue(ok("status", "--output-as=json").contains("\"Unknown\""), output);
  }

  @Test
  void marksWholeStatusAsStaleWithoutLeader() {
    cluster.leader = null;

    assertTrue(ok("status").startsWith("STALE: "), output);
    assertTrue(output.contains("Node n1: UNKNOWN"), output);
    assertFalse(output.contains("\t Started") || output.contains("Online: "), output);
    assertFalse(ok("status", "--output-as=json").contains("\"Started\""), output);
  }

  @Test
  void reportsFailCountThatOutlivesItsFailedAction() {
    NodeState.of(cluster.cib, "n2")
        .xml()
        .getOrCreateChild("transient_attributes")
        .getOrCreateChild("instance_attributes")
        .addPair("count", "fail-count-db#start_0", "INFINITY");
    cluster
        .cib
        .findAll(each -> each.is("lrm_resource") && "db".equals(each.id()))
        .forEach(Element::detach);

    assertTrue(ok("status").contains("failed: db on n2 (fail count INFINITY)"), output);
  }
}
