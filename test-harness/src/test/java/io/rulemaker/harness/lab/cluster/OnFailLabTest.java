package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the response to failures of a real agent for each value of on-fail. */
@Tag("long")
class OnFailLabTest {
  private static final String AGENT = "ocf:heartbeat:Dummy";
  private static final String STATE = "/run/resource-agents/Dummy-r.state";
  private static LiveCluster cluster;

  @BeforeAll
  static void up() throws LabException {
    cluster =
        LiveCluster.start("onfail", LabPlan.numbered(2), "/usr/lib/ocf/resource.d/heartbeat/Dummy");
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @BeforeEach
  void resetCluster() throws LabException {
    // The previous test may have fenced a node, which is still booting.
    cluster.lab().powerOn("node1");
    cluster.settle();
    cluster.configure(configuration(""));
    cluster.command("node1", "resource", "refresh");
    cluster.settle();
  }

  private static String configuration(String resources) {
    return """
           <configuration>
             <crm_config>
               <cluster_property_set id="cib-bootstrap-options">
                 <nvpair id="o1" name="stonith-enabled" value="true"/>
                 <nvpair id="o2" name="no-quorum-policy" value="ignore"/>
               </cluster_property_set>
             </crm_config>
             <nodes/>
             <resources>
               <primitive id="power" class="stonith" type="fence_lab"/>%s
             </resources>
             <constraints>
               <rsc_location id="at" rsc="power" node="node2" score="1000"/>
             </constraints>
           </configuration>
           """
        .formatted(resources);
  }

  /** Starts a resource that prefers node1 and has the given operations. */
  private static void run(String operations) throws LabException {
    cluster.configure(
        configuration(
                """
                <primitive id="r" class="ocf" provider="heartbeat" type="Dummy">
                  <operations>%s</operations>
                </primitive>
                """
                    .formatted(operations))
            .replace(
                "<rsc_location",
                "<rsc_location id=\"r-at\" rsc=\"r\" node=\"node1\" score=\"100\"/><rsc_location"));
    cluster.await("r runs on node1", () -> cluster.nodesOf("r").equals(Set.of("node1")));
    cluster.settle();
  }

  private static String monitor(String onFail) {
    return "<op id=\"r-m\" name=\"monitor\" interval=\"1s\" on-fail=\"" + onFail + "\"/>";
  }

  /** Stops the service outside the cluster's control, so that its monitor fails. */
  private static void killService() throws LabException {
    cluster.lab().run("node1", "rm", STATE);
  }

  private static boolean runs(String host) throws LabException {
    return cluster.lab().attempt(host, "test", "-e", STATE).succeeded();
  }

  private static void awaitFailure(String operation) throws LabException {
    cluster.await(
        "the status shows the failure",
        () -> cluster.status().path("failures").findValuesAsText("op_key").contains(operation));
    cluster.settle();
  }

  @Test
  void onFailRestartRestartsResource() throws LabException {
    run(monitor("restart"));
    killService();
    cluster.await("r is restarted", () -> runs("node1"));
    cluster.settle();
    assertEquals(Set.of("node1"), cluster.nodesOf("r"));
  }

  @Test
  void onFailIgnoreTreatsResourceAsRunning() throws LabException {
    run(monitor("ignore"));
    killService();
    awaitFailure("r_monitor_1000");
    assertFalse(runs("node1"));
    assertFalse(runs("node2"));
    assertEquals(Set.of("node1"), cluster.nodesOf("r"));
  }

  @Test
  void onFailBlockPreventsRecovery() throws LabException {
    run(monitor("block"));
    killService();
    awaitFailure("r_monitor_1000");
    assertFalse(runs("node1"));
    assertFalse(runs("node2"));
    assertTrue(cluster.resource("r").path("blocked").asBoolean());
  }

  @Test
  void onFailStopKeepsResourceStopped() throws LabException {
    run(monitor("stop"));
    killService();
    awaitFailure("r_monitor_1000");
    assertFalse(runs("node1"));
    assertFalse(runs("node2"));
    assertEquals(Set.of(), cluster.nodesOf("r"));
  }

  @Test
  void onFailStandbyMovesResource() throws LabException {
    run(monitor("standby"));
    killService();
    cluster.await("r runs on node2", () -> runs("node2"));
    cluster.settle();
    assertFalse(runs("node1"));
    assertEquals(Set.of("node2"), cluster.nodesOf("r"));
  }

  @Test
  void onFailFenceFencesNode() throws LabException {
    run(monitor("fence"));
    int before = cluster.lab().powerLog().size();
    killService();
    cluster.await(
        "node1 is switched off",
        () ->
            cluster.lab().powerLog().stream()
                .skip(before)
                .anyMatch(line -> line.endsWith(" off node1")));
    cluster.await("r runs again", () -> runs("node1") || runs("node2"));
    cluster.lab().powerOn("node1");
    cluster.await("r runs on one node", () -> cluster.nodesOf("r").size() == 1);
  }

  @Test
  void movesResourceAfterFailedStart() throws LabException {
    cluster.lab().faults().agent("node1", AGENT, "start", "fail");
    cluster.configure(
        configuration("<primitive id=\"r\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\"/>")
            .replace(
                "<rsc_location",
                "<rsc_location id=\"r-at\" rsc=\"r\" node=\"node1\" score=\"100\"/><rsc_location"));
    cluster.await("r runs on node2", () -> runs("node2"));
    cluster.settle();
    assertFalse(runs("node1"));
    cluster.lab().faults().agent("node1", AGENT, "start", "ok");
    cluster.command("node1", "resource", "cleanup", "r");
    cluster.await("r returns to node1", () -> runs("node1"));
  }

  @Test
  void blocksResourceAfterFailedStopWithOnFailBlock() throws LabException {
    run("<op id=\"r-s\" name=\"stop\" interval=\"0\" on-fail=\"block\"/>");
    cluster.lab().faults().agent("node1", AGENT, "stop", "fail");
    cluster.command("node1", "resource", "move", "r", "node2");
    awaitFailure("r_stop_0");
    assertTrue(runs("node1"));
    assertFalse(runs("node2"));
    assertTrue(cluster.resource("r").path("blocked").asBoolean());
    cluster.lab().faults().agent("node1", AGENT, "stop", "ok");
    cluster.command("node1", "resource", "cleanup", "r");
    cluster.await("r moves to node2", () -> runs("node2") && !runs("node1"));
  }

  @Test
  void fencesNodeAfterStopTimesOut() throws LabException {
    run("<op id=\"r-s\" name=\"stop\" interval=\"0\" timeout=\"1s\"/>");
    int before = cluster.lab().powerLog().size();
    cluster.lab().faults().agent("node1", AGENT, "stop", "hang");
    cluster.command("node1", "resource", "move", "r", "node2");
    cluster.await("r runs on node2", () -> runs("node2"));
    assertTrue(
        cluster.lab().powerLog().stream().skip(before).anyMatch(l -> l.endsWith(" off node1")));
    cluster.lab().powerOn("node1");
    cluster.settle();
  }
}
