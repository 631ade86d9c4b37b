package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Powers off the active node and verifies that its resources start elsewhere only after a real
 * power fence agent has confirmed the fencing. Covers both members and executors.
 */
@Tag("system")
class FencingLabTest {
  private static final String STATE = "/run/resource-agents/Dummy-r.state";

  /** The distribution's sample alert agent, which logs a line for each event. */
  private static final String SAMPLE = "/usr/share/pacemaker/alerts/alert_file.sh.sample";

  private static final String ALERT_AGENT = "/usr/local/bin/alert_file.sh";
  private static final String ALERT_LOG = "/var/log/cluster-alerts.log";

  private static LiveCluster cluster;

  @BeforeAll
  static void up() throws LabException {
    cluster =
        LiveCluster.startWithLongTimeout(
            "fence", hosts(), "/usr/lib/ocf/resource.d/heartbeat/Dummy");
    cluster.configure(
        """
        <configuration>
          <crm_config>
            <cluster_property_set id="cib-bootstrap-options">
              <nvpair id="o1" name="stonith-enabled" value="true"/>
              <nvpair id="o2" name="stonith-action" value="off"/>
            </cluster_property_set>
          </crm_config>
          <nodes/>
          <resources>
            <primitive id="power" class="stonith" type="fence_lab"/>
            <primitive id="r" class="ocf" provider="heartbeat" type="Dummy"/>
            <primitive id="e" class="ocf" provider="heartbeat" type="Dummy"/>
          </resources>
          <constraints>
            <rsc_location id="r-at" rsc="r" node="node1" score="100"/>
            <rsc_location id="r-members" rsc="r">
              <rule id="r-rule" score="-INFINITY">
                <expression id="r-kind" attribute="#kind" operation="eq" value="remote"/>
              </rule>
            </rsc_location>
            <rsc_location id="e-at" rsc="e" node="x1" score="100"/>
            <rsc_location id="e-executors" rsc="e">
              <rule id="e-rule" score="-INFINITY">
                <expression id="e-kind" attribute="#kind" operation="ne" value="remote"/>
              </rule>
            </rsc_location>
            <rsc_location id="power-at" rsc="power" node="node2" score="100"/>
          </constraints>
        </configuration>
        """);
  }

  private static List<LabHost> hosts() {
    List<LabHost> hosts = new ArrayList<>(LabPlan.numbered(3));
    hosts.addAll(LabPlan.executors(2, hosts));
    return hosts;
  }

  @AfterAll
  static void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @AfterEach
  void heal() throws LabException {
    cluster.lab().powerOn("node1");
    setPowerOffBehavior("ok");
    cluster.lab().powerOn("x1");
    cluster.settle();
  }

  private static void setPowerOffBehavior(String behavior) throws LabException {
    for (String host : new String[] {"node1", "node2", "node3"}) {
      if (cluster.lab().isOn(host)) {
        cluster.lab().faults().fenceAgent(host, "off", behavior);
      }
    }
  }

  private static void awaitOnNode1() throws LabException {
    cluster.await("r runs on node1", () -> cluster.nodesOf("r").equals(Set.of("node1")));
    cluster.settle();
  }

  /**
   * Returns when the resource was started on node2 or node3, in ms since the epoch; 0 if it was
   * not.
   */
  private static long startedElsewhere() throws LabException {
    return Math.max(started("node2", STATE), started("node3", STATE));
  }

  /**
   * Returns the modification time of a state file on a host, in ms since the epoch; 0 if the file
   * does not exist.
   */
  private static long started(String host, String state) throws LabException {
    String time = cluster.lab().attempt(host, "stat", "-c", "%.3Y", state).output().strip();
    return time.isEmpty() ? 0 : Math.round(Double.parseDouble(time) * 1000);
  }

  /** Returns the most recent fencing of a host with the given outcome; null if there is none. */
  private static JsonNode fencing(String host, String outcome) throws LabException {
    JsonNode newest = null;
    for (JsonNode each : cluster.json("node2", "status", "--output-as=json").path("fencings")) {
      if (each.path("target").asText().equals(host)
          && each.path("outcome").asText().equals(outcome)) {
        newest = each;
      }
    }
    return newest;
  }

  @Test
  void startsResourceElsewhereOnlyAfterFailedNodeIsFenced() throws LabException {
    awaitOnNode1();
    long lost = System.currentTimeMillis();
    cluster.lab().powerOff("node1");
    cluster.await("r runs on another node", () -> startedElsewhere() > 0);
    long started = startedElsewhere();
    cluster.await("the status shows the fencing", () -> fencing("node1", "done") != null);
    long fenced = fencing("node1", "done").path("atMs").asLong();
    System.out.println(
        "fenced after " + (fenced - lost) + " ms, started after " + (started - lost) + " ms");
    assertTrue(lost < fenced && fenced <= started, lost + " " + fenced + " " + started);
  }

  @Test
  void notifiesAlertAgentsOnSurvivingNodes() throws LabException {
    assumeTrue(Files.exists(Path.of(SAMPLE)), "'" + SAMPLE + "' is not installed");
    awaitOnNode1();
    for (String host : new String[] {"node2", "node3"}) {
      cluster.lab().run(host, "install", "-m", "755", SAMPLE, ALERT_AGENT);
    }
    cluster.command("node2", "configure", "alert", "log", ALERT_AGENT, "to", ALERT_LOG);
    cluster.lab().powerOff("node1");
    for (String host : new String[] {"node2", "node3"}) {
      cluster.await(
          host + " alerts on the lost node", () -> alerts(host).contains("'node1' is now 'lost'"));
      cluster.await(
          host + " alerts on the fencing",
          () -> alerts(host).contains("Fencing Operation off of node1 for the cluster: OK"));
    }
    cluster.await(
        "the new node alerts on the start",
        () ->
            (alerts("node2") + alerts("node3"))
                .contains("Resource operation 'start' for 'r' on 'node"));
  }

  private static String alerts(String host) throws LabException {
    return cluster.lab().attempt(host, "cat", ALERT_LOG).output();
  }

  @Test
  void doesNotStartResourceWhileFencingFails() throws LabException {
    awaitOnNode1();
    setPowerOffBehavior("fail");
    cluster.lab().powerOff("node1");
    cluster.await("fencing failed", () -> fencing("node1", "failed") != null);
    assertEquals(0, startedElsewhere());
    long repairedAtMs = System.currentTimeMillis();
    setPowerOffBehavior("ok");
    cluster.await("r runs on another node", () -> startedElsewhere() > 0);
    assertTrue(startedElsewhere() >= repairedAtMs);
  }

  @Test
  void failsOverToOtherExecutorOnlyAfterFailedExecutorIsFenced() throws LabException {
    String state = STATE.replace("-r.", "-e.");
    cluster.await("e runs on x1", () -> cluster.nodesOf("e").equals(Set.of("x1")));
    cluster.settle();
    long lost = System.currentTimeMillis();
    cluster.lab().powerOff("x1");
    cluster.await("e runs on x2", () -> started("x2", state) > 0);
    cluster.await("the status shows the fencing", () -> fencing("x1", "done") != null);
    long fenced = fencing("x1", "done").path("atMs").asLong();
    long started = started("x2", state);
    assertTrue(lost < fenced && fenced <= started, lost + " " + fenced + " " + started);
    cluster.settle();
    assertEquals(Set.of("x2"), cluster.nodesOf("e"));
    assertEquals(Set.of("node1"), cluster.nodesOf("r"));
  }

  @Test
  void refreshDoesNotStartResourceOfUnfencedExecutorElsewhere() throws LabException {
    String state = STATE.replace("-r.", "-e.");
    cluster.await("e runs on x1", () -> cluster.nodesOf("e").equals(Set.of("x1")));
    cluster.settle();
    setPowerOffBehavior("fail");
    cluster.lab().faults().killService("x1");
    try {
      cluster.await("fencing failed", () -> fencing("x1", "failed") != null);

      assertThrows(
          LabException.class,
          () -> cluster.command("node2", "resource", "refresh", "e", "--node", "x1", "--wait"),
          "e was started although x1 is not fenced");

      assertTrue(started("x1", state) > 0);
      assertEquals(0, started("x2", state), "e is active on both executors");
    } finally {
      setPowerOffBehavior("ok");
      cluster.command("node2", "fence", "node", "x1", "--action", "off");
    }
    cluster.await("e runs on x2", () -> started("x2", state) > 0);
  }
}
