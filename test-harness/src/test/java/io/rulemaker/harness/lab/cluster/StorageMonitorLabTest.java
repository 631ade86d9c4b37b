package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the distribution's {@code storage-mon} on a host without {@code rulemaker-commands}. */
@Tag("system")
class StorageMonitorLabTest {
  private static final String HOST = "node1";

  @Test
  void reportsHealthWithPacemakersToolAndWithoutAny() throws LabException {
    try (LiveCluster cluster =
        LiveCluster.start(
            "storagemon", LabPlan.numbered(1), "/usr/lib/ocf/resource.d/heartbeat/storage-mon")) {
      // A file that is no block device fails the check.
      cluster.lab().script(HOST, "touch /root/disk");
      cluster.load(HOST, "property stonith-enabled=false\n");
      for (String id : new String[] {"first", "second"}) {
        cluster.load(
            HOST,
            "primitive "
                + id
                + " ocf:heartbeat:storage-mon params drives=/root/disk op monitor interval=10s\n");
        String query = "/var/lib/rulemaker/tools/attrd_updater -Q -n '#health-" + id + "'";
        cluster.await(
            id + " reports the failure",
            () -> cluster.lab().attempt(HOST, "sh", "-c", query).output().contains("\"red\""));
        cluster.lab().run(HOST, "rm", "-f", "/usr/sbin/attrd_updater");
      }
    }
  }
}
