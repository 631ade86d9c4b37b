package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the unmodified fence handlers of drbd-utils, called as DRBD 9 calls them. Only {@code
 * drbdsetup}, which needs the kernel module, is stubbed. The DRBD 8.4 handlers are tested on guest
 * kernels.
 */
@Tag("system")
class DrbdHandlerLabTest {
  private static final String FENCE = "/usr/lib/drbd/crm-fence-peer.9.sh";
  private static final String UNFENCE = "/usr/lib/drbd/crm-unfence-peer.9.sh";
  private static final String CONSTRAINT = "drbd-fence-by-handler-r0-ms";
  private static final String RULE = "drbd-fence-by-handler-r0-rule-ms";
  private static final int PEER_IS_OUTDATED = 4;
  private static final int PEER_WAS_FENCED = 7;

  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab
      primitive disk ocf:pacemaker:Stateful params drbd_resource=r0
      clone ms disk meta promotable=true
      property stonith-action=off
      """;

  private static final String DRBDSETUP =
      """
      #!/bin/sh
      echo "exists resource name:r0 role:Primary suspended:no"
      echo "exists device name:r0 volume:0 minor:0 disk:UpToDate client:no quorum:yes"
      echo "exists peer-device name:r0 peer-node-id:$((1 - DRBD_MY_NODE_ID)) volume:0 replication:Off peer-disk:$PEER_DISK"
      echo "exists -"
      """;

  @Test
  void fenceHandlerBansPeerThatIsAlreadyFenced() throws LabException {
    try (LiveCluster cluster = start()) {
      // The surviving node becomes the leader, and then serves the CIB that it has stored.
      String leader = cluster.lab().run("node1", "crmadmin", "--dc_lookup", "--quiet").strip();
      int survivor = leader.equals("node1") ? 1 : 0;
      cluster.lab().powerOff(leader);
      cluster.await("the leader is fenced", () -> cluster.status().path("fencings").size() > 0);
      cluster.settle();

      expect(PEER_WAS_FENCED, cluster, survivor, FENCE, "DUnknown", "0x" + (1 << survivor));

      assertTrue(isBanned(cluster, leader));
    }
  }

  @Test
  @Tag("long")
  void fenceHandlerBansReachablePeerUntilItsDiskIsUpToDate() throws LabException {
    try (LiveCluster cluster = start()) {
      expect(PEER_IS_OUTDATED, cluster, 0, FENCE, "DUnknown", "0x1");
      String placed = cluster.command("node1", "configure", "show", CONSTRAINT);

      // The banned peer must not be able to ban the only up-to-date node in return.
      expect(1, cluster, 1, FENCE, "DUnknown", "0x2");
      assertEquals(placed, cluster.command("node1", "configure", "show", CONSTRAINT));

      expect(0, cluster, 0, UNFENCE, "UpToDate", "0x3");
      assertFalse(isBanned(cluster, "node2"));
    }
  }

  private static LiveCluster start() throws LabException {
    LiveCluster cluster =
        LiveCluster.startWithLongTimeout(
            "drbd", LabPlan.numbered(2), FENCE, "/usr/lib/ocf/resource.d/pacemaker/Stateful");
    for (String host : List.of("node1", "node2")) {
      cluster.installTools(host);
      install(cluster, host, "drbdsetup", DRBDSETUP);
      install(cluster, host, "logger", "#!/bin/sh\nexec cat >> /tmp/handler.log\n");
    }
    cluster.command("node1", "configure", "load", write(cluster), "--force");
    cluster.settle();
    return cluster;
  }

  private static String write(LiveCluster cluster) throws LabException {
    cluster.lab().write("node1", "/tmp/cluster.crm", "644", CONFIGURATION);
    return cluster.lab().file("node1", "/tmp/cluster.crm").toString();
  }

  private static void install(LiveCluster cluster, String host, String name, String script)
      throws LabException {
    cluster.lab().write(host, "/usr/local/sbin/" + name, "755", script);
  }

  /** Runs a handler on the node with the given DRBD node id (0 or 1), and checks its exit code. */
  private static void expect(
      int exitCode, LiveCluster cluster, int id, String handler, String peerDisk, String upToDate)
      throws LabException {
    String script =
        """
        DRBD_RESOURCE=r0 DRBD_MINOR=0 DRBD_MY_NODE_ID=%d DRBD_NODE_ID_0=node1 DRBD_NODE_ID_1=node2 \
        PEER_DISK=%s UP_TO_DATE_NODES=%s %s --timeout 10 || echo -n $?
        """
            .formatted(id, peerDisk, upToDate, handler);
    String host = "node" + (id + 1);
    String actual = cluster.lab().script(host, script);
    String log = cluster.lab().run(host, "cat", "/tmp/handler.log");
    assertEquals(exitCode, actual.isEmpty() ? 0 : Integer.parseInt(actual), log);
  }

  private static boolean isBanned(LiveCluster cluster, String node) throws LabException {
    return cluster
        .lab()
        .run(node.equals("node1") ? "node2" : "node1", "crm_mon", "--as-xml")
        .contains("<ban id=\"" + RULE + "\" resource=\"ms\" node=\"" + node + "\"");
  }
}
