package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the same steps with {@code shutdown-lock} under Rulemaker and under Pacemaker. */
@Tag("long")
class ShutdownLockLabTest {
  private static final long LIMIT_MS = 120_000;
  private static final List<LabHost> HOSTS = LabPlan.numbered(3);
  private static final String CONFIGURATION =
      """
      primitive db ocf:heartbeat:Dummy params state=/run/db.state op monitor interval=10s
      property stonith-enabled=false shutdown-lock=true
      """;

  private WebCluster cluster;

  @Test
  void rulemakerKeepsResourceOnItsNode() throws LabException {
    start(new RulemakerStack().withShortTimeout());
    cluster
        .lab()
        .script("node1", "cp -P --remove-destination /var/lib/rulemaker/tools/* /usr/sbin");
    lockAndRelease();
  }

  @Test
  void pacemakerKeepsResourceOnItsNode() throws LabException {
    PacemakerStack.unmetRequirement().ifPresent(reason -> assumeTrue(false, reason));
    start(new PacemakerStack());
    lockAndRelease();
  }

  private void start(ClusterStack stack) throws LabException {
    LabRequirements.unmetRequirement().ifPresent(reason -> assumeTrue(false, reason));
    Lab.removeAbandoned();
    cluster =
        WebCluster.start(LabPlan.temporary("lock", HOSTS, 256, LiveCluster.program()), stack, 26);
    stack.load(cluster.lab(), "node1", CONFIGURATION);
  }

  private void lockAndRelease() throws LabException {
    Lab lab = cluster.lab();
    cluster.stack().move(lab, "node1", "db", "node3");
    awaitResourceOn("node3");

    shutDownNode3();
    assertEquals(List.of(), hostsWithResource());
    String status = lab.run("node1", "crm_mon", "-1", "--inactive");
    assertTrue(status.contains("Stopped node3 (LOCKED)"), status);

    cluster.stack().clearMove(lab, "node1", "db");
    lab.run("node3", "lab-service", "start");
    awaitResourceOn("node3");

    shutDownNode3();
    assertEquals(List.of(), hostsWithResource());
    lab.run("node1", "crm_resource", "--refresh", "--resource", "db", "--node", "node3");
    WebCluster.await("db runs on node1", LIMIT_MS, () -> hostsWithResource().contains("node1"));

    // Without fencing, the option also prevents the recovery from a failure.
    lab.run("node3", "lab-service", "start");
    cluster.stack().move(lab, "node1", "db", "node3");
    awaitResourceOn("node3");
    lab.powerOff("node3");
    awaitOtherNodesIdle();
    assertEquals(List.of(), hostsWithResource());
  }

  private void shutDownNode3() throws LabException {
    cluster.lab().run("node3", "lab-service", "stop");
    awaitOtherNodesIdle();
  }

  private void awaitOtherNodesIdle() throws LabException {
    WebCluster.await(
        "the other nodes are idle",
        LIMIT_MS,
        () -> cluster.stack().isSettled(cluster.lab(), "node1", HOSTS.subList(0, 2)));
  }

  private void awaitResourceOn(String host) throws LabException {
    WebCluster.await(
        "db runs on " + host, LIMIT_MS, () -> hostsWithResource().equals(List.of(host)));
    cluster.awaitConverged(LIMIT_MS);
  }

  private List<String> hostsWithResource() throws LabException {
    List<String> found = new ArrayList<>();
    for (LabHost host : HOSTS) {
      if (cluster.lab().isOn(host.name())
          && Files.exists(cluster.lab().file(host.name(), "/run/db.state"))) {
        found.add(host.name());
      }
    }
    return found;
  }

  @AfterEach
  void removeLab() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }
}
