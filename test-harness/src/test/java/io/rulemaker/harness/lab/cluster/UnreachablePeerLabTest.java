package io.rulemaker.harness.lab.cluster;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that each remedy for a network fault removes the cause that the service reports. */
@Tag("long")
class UnreachablePeerLabTest {
  @Test
  void connectsAfterEachReportedCauseIsFixed() throws LabException {
    try (LiveCluster cluster = LiveCluster.bare("unreachable", LabPlan.numbered(2), "nft")) {
      Lab lab = cluster.lab();
      lab.script("node1", "rulemaker cluster init demo node1=10.77.0.1 node2=peer.invalid");
      lab.script("node2", "echo 10.77.9.2 peer.invalid >> /etc/hosts");
      lab.script("node2", "ip address add 10.77.9.2/24 dev eth0");
      Invitations.join(lab, "node1");
      lab.script(
          "node2",
          "nft 'add table inet t; add chain inet t c { type filter hook input priority 0; };"
              + " add rule inet t c th dport 7800 drop'");
      lab.script("node1", "ip route flush exact 0/0; lab-service start");

      awaitLog(cluster, "cannot be resolved; fix DNS or /etc/hosts");
      lab.script("node1", "echo 10.77.9.2 peer.invalid >> /etc/hosts");
      awaitLog(cluster, "no route to the network");
      lab.script("node1", "ip route add 10.77.9.0/24 dev eth0");
      awaitLog(cluster, "open the port for TCP and UDP");
      lab.script("node2", "nft delete table inet t");
      awaitLog(cluster, "Run 'systemctl start rulemaker' on that host");
      lab.script("node2", "lab-service start");
      cluster.settle();
    }
  }

  private static void awaitLog(LiveCluster cluster, String text) throws LabException {
    cluster.await(
        text,
        () -> cluster.lab().run("node1", "cat", "/var/log/rulemaker/service.log").contains(text));
  }
}
