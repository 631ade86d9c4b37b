package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a member whose host can no longer start a worker process. */
@Tag("long")
class BrokenWorkerLabTest {
  private static final String JAVA =
      Path.of(System.getProperty("java.home"), "bin", "java").toString();

  @Test
  void leaderWithoutWorkerStepsDownButStillRunsResources() throws LabException {
    try (LiveCluster cluster =
        LiveCluster.start(
            "worker", LabPlan.numbered(3), "/usr/lib/ocf/resource.d/pacemaker/Dummy")) {
      cluster.command("node1", "property", "set", "stonith-enabled=false");
      String broken = leader(cluster, "node1");
      List<String> others = new ArrayList<>(List.of("node1", "node2", "node3"));
      others.remove(broken);
      String healthy = others.get(0);

      cluster.lab().run(broken, "mount", "--bind", "/dev/null", JAVA);
      cluster.lab().run(broken, "pkill", "-KILL", "-f", "io.rulemaker.node.worker");
      cluster.await("another member leads", () -> others.contains(leader(cluster, healthy)));

      for (String other : others) {
        cluster.command(healthy, "node", "standby", other);
      }
      cluster.command(
          healthy,
          "configure",
          "primitive",
          "r",
          "ocf:pacemaker:Dummy",
          "op",
          "monitor",
          "interval=10s");
      cluster.await("r is running", () -> !cluster.nodesOn(healthy, "r").isEmpty());
      assertEquals(Set.of(broken), cluster.nodesOn(healthy, "r"));
      assertTrue(
          cluster.lab().run(broken, "find", "/run/", "-name", "Dummy-r.state").contains("r"));
    }
  }

  @Test
  void followerWithoutWorkerIsUnhealthyUntilItHasOne() throws LabException {
    try (LiveCluster cluster =
        LiveCluster.startWithLongTimeout("undecided", LabPlan.numbered(2), "curl")) {
      Lab lab = cluster.lab();
      cluster.load("node1", "primitive power stonith:fence_lab\nproperty stonith-enabled=true\n");
      cluster.command("node1", "cluster", "console", "enable");
      String leader = leader(cluster, "node1");
      String broken = leader.equals("node1") ? "node2" : "node1";
      for (String host : List.of(leader, broken)) {
        cluster.await(host + " is healthy", () -> health(lab, host).equals("ok\n200"));
      }

      lab.run(broken, "mount", "--bind", "/dev/null", JAVA);
      lab.script(broken, "kill -KILL $(pgrep -f 'io.rulemaker.node.[w]orker')");

      String degraded = "degraded: cannot-decide\n";
      cluster.await("the check fails", () -> health(lab, broken).equals(degraded + 503));
      cluster.await("the leader reports it", () -> health(lab, leader).equals(degraded + 200));
      String summary = lab.script(leader, "rulemaker status --simple || echo exit $?");
      assertEquals("CLUSTER WARN: cannot-decide: " + broken + "\nexit 1\n", summary);

      lab.run(broken, "umount", JAVA);
      cluster.await("the node recovers", () -> health(lab, broken).equals("ok\n200"));
    }
  }

  private static String health(Lab lab, String host) throws LabException {
    return lab.attempt(host, "curl", "-skw", "%{http_code}", "https://127.0.0.1:7801/health")
        .output();
  }

  private static String leader(LiveCluster cluster, String host) throws LabException {
    return cluster.json(host, "status", "--output-as=json").path("leader").asText();
  }
}
