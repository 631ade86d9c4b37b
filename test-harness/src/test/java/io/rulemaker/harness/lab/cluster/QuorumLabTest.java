package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests {@code cluster quorum} and the procedure for two lost hosts on lab hosts. */
@Tag("system")
class QuorumLabTest {
  private static final String AGENT = "/usr/lib/ocf/resource.d/heartbeat/Dummy";
  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab
      primitive r ocf:heartbeat:Dummy params state=/run/r.state
      location home r 100: node3
      property stonith-enabled=true
      """;

  @Test
  void changesSettingsAndContinuesWithoutTwoLostHosts() throws LabException {
    try (LiveCluster cluster = LiveCluster.start("quorum", LabPlan.numbered(3), AGENT)) {
      Lab lab = cluster.lab();
      cluster.load("node1", CONFIGURATION);
      cluster.await("r runs on node3", () -> runsOn(lab, "node3"));

      lab.run("node2", "rulemaker", "cluster", "quorum", "quorum_votes=node1:2,node3:2");
      assertEquals("node1:2,node3:2", votesOn(cluster, "node3"));

      lab.powerOff("node2");
      lab.powerOff("node3");
      cluster.await(
          "node1 leads a minority",
          () -> lab.attempt("node1", "rulemaker", "status").output().contains("recover --help"));
      assertFalse(
          lab.attempt("node1", "rulemaker", "cluster", "recover", "--lost", "node2,node3")
              .succeeded());
      lab.run("node1", "rulemaker", "cluster", "recover", "--lost", "node2,node3", "--force");

      cluster.await("r runs on node1", () -> runsOn(lab, "node1"));
      String stored =
          lab.run("node1", "sh", "-c", "cat /etc/rulemaker/node.yaml; rulemaker configure show");
      assertFalse(stored.contains("node2") || stored.contains("node3"), stored);
      assertEquals("node1:2", votesOn(cluster, "node1"));
    }
  }

  private static boolean runsOn(Lab lab, String host) throws LabException {
    return lab.attempt(host, "test", "-e", "/run/r.state").succeeded();
  }

  private static String votesOn(LiveCluster cluster, String host) throws LabException {
    return cluster
        .json(host, "cluster", "quorum", "--output-as=json")
        .path("quorum_votes")
        .asText();
  }
}
