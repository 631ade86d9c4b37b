package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the service changes only the sysctls of its interfaces, and only while it runs. */
@Tag("system")
class HostSettingsLabTest {
  private static final String HOST = "node1";
  private static final String EVICT = "net.ipv4.conf.eth0.arp_evict_nocarrier";

  @Test
  void restoresItsInterfaceAndChangesNothingElse() throws LabException {
    try (LiveCluster cluster = LiveCluster.bare("sysctl", LabPlan.numbered(1), "sysctl")) {
      Lab lab = cluster.lab();
      lab.script(HOST, "sysctl -w net.ipv4.tcp_mtu_probing=1; rulemaker cluster init demo node1");
      List<String> before = settings(lab);

      start(cluster);
      cluster.await("the interface is prepared", () -> settings(lab).contains(EVICT + " = 0"));
      assertEquals(List.of(EVICT + " = 0"), changes(lab, before));

      lab.script(HOST, "kill -KILL $(pgrep -f 'node [r]un')");
      start(cluster);
      lab.script(HOST, "lab-service stop");
      assertEquals(List.of(), changes(lab, before), "after a crash and a stop");

      lab.run(HOST, "sysctl", "-w", EVICT + "=0");
      start(cluster);
      lab.script(HOST, "lab-service stop");
      assertEquals(List.of(EVICT + " = 0"), changes(lab, before), "the administrator's value");
    }
  }

  private static void start(LiveCluster cluster) throws LabException {
    cluster.lab().script(HOST, "lab-service stop; lab-service start");
    cluster.settle();
  }

  private static List<String> settings(Lab lab) throws LabException {
    return lab.run(HOST, "sysctl", "net.ipv4", "net.core").lines().toList();
  }

  private static List<String> changes(Lab lab, List<String> before) throws LabException {
    return settings(lab).stream().filter(line -> !before.contains(line)).toList();
  }
}
