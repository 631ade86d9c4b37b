package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scrapes a running cluster with the unmodified ha_cluster_exporter. */
@Tag("long")
class ExporterLabTest {
  private static final String CONFIGURATION =
      """
      primitive app ocf:pacemaker:Dummy meta migration-threshold=5 op monitor interval=1s
      location app-node2 app 50: node2
      property stonith-enabled=false
      """;

  @Test
  void metricsFollowResourceFailureAndNodeFailure() throws LabException {
    try (LiveCluster cluster =
        LiveCluster.start(
            "exporter",
            LabPlan.numbered(2),
            "ha_cluster_exporter",
            "/usr/lib/ocf/resource.d/pacemaker/Dummy")) {
      cluster.installTools("node1");
      cluster.load("node1", CONFIGURATION);
      cluster.lab().script("node1", "setsid ha_cluster_exporter > /tmp/exporter.log 2>&1 &");
      cluster.await("the exporter listens", () -> !scrape(cluster).isEmpty());
      assertMetrics(
          cluster,
          """
          scrape_success{collector="pacemaker"} 1
          scrape_success{collector="corosync"} 1
          pacemaker_stonith_enabled 0
          pacemaker_nodes{node="node2",status="online",type="member"} 1
          pacemaker_resources{*node="node2",resource="app",role="started",status="active"} 1
          pacemaker_location_constraints{constraint="app-node2",node="node2",resource="app",*} 50
          pacemaker_config_last_change *
          corosync_quorate 1
          corosync_quorum_votes{type="total_votes"} 2
          corosync_quorum_votes{type="quorum"} 1
          corosync_member_votes{local="true",node="node1",node_id="1"} 1
          corosync_member_votes{local="false",node="node2",node_id="2"} 1
          corosync_ring_errors 0
          """);

      cluster.lab().script("node2", "find /run -name 'Dummy-app.state' -delete");
      cluster.await(
          "app has failed", () -> cluster.lab().run("node1", "crm_mon", "-1").contains("Failed"));
      cluster.settle();
      assertMetrics(
          cluster,
          """
          pacemaker_fail_count{node="node2",resource="app"} 1
          pacemaker_migration_threshold{node="node2",resource="app"} 5
          """);

      cluster.lab().powerOff("node2");
      cluster.await("app runs on node1", () -> cluster.nodesOf("app").contains("node1"));
      cluster.settle();
      assertMetrics(
          cluster,
          """
          pacemaker_nodes{node="node2",status="online",type="member"} 0
          pacemaker_resources{*node="node1",resource="app",role="started",status="active"} 1
          corosync_quorum_votes{type="total_votes"} 1
          """);
    }
  }

  private static String scrape(LiveCluster cluster) throws LabException {
    return cluster
        .lab()
        .attempt(Lab.CLIENT, "curl", "-s", "http://10.77.0.1:9664/metrics")
        .output();
  }

  /**
   * Asserts that each sample is present. Samples omit the common prefix, and {@code *} matches any
   * text.
   */
  private static void assertMetrics(LiveCluster cluster, String samples) throws LabException {
    String metrics = scrape(cluster);
    String log = cluster.lab().run("node1", "cat", "/tmp/exporter.log");
    for (String sample : samples.lines().toList()) {
      String pattern = "ha_cluster_\\Q" + sample.replace("*", "\\E.*\\Q") + "\\E";
      assertTrue(
          metrics.lines().anyMatch(line -> line.matches(pattern)),
          () -> "missing: " + sample + "\n" + metrics + log);
    }
  }
}
