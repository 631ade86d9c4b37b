package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.PhysicalServers;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests watchdog fencing with one member that is not a physical server with softdog. */
@Tag("long")
class WatchdogHostsLabTest {
  private static final String ENABLE = "rulemaker cluster watchdog enable";
  private static final String VIRTUAL = "node3: it is a virtual machine (VMware)";

  private LiveCluster cluster;
  private Lab lab;

  @Test
  void refusesOrReportsUnsafeMember() throws LabException {
    String agent = "/usr/lib/ocf/resource.d/heartbeat/Dummy";
    try (LiveCluster hosts = LiveCluster.bare("wdhosts", LabPlan.numbered(3), agent)) {
      cluster = hosts;
      lab = hosts.lab();
      create();
      refusesNowayout();
      refusesDeviceOfSystemdEvenIfForced();
      refusesVirtualMachine();
      promisesTwoTimeoutsOfUnknownDriverIfForced();
      reportsVirtualMachineAfterEveryStart();
    }
  }

  private void create() throws LabException {
    PhysicalServers.imitate(lab);
    lab.script("node1", "rulemaker cluster init demo node1 node2 node3");
    Invitations.join(lab, "node1");
    for (String host : List.of("node1", "node2", "node3")) {
      lab.script(host, "lab-service enable; lab-service start");
    }
    cluster.settle();
  }

  private void refusesNowayout() throws LabException {
    lab.script("node3", "echo 1 > /dev/watchdog.nowayout");
    assertRefused(ENABLE, "node3: /dev/watchdog cannot be disarmed");
    lab.script("node3", "rm /dev/watchdog.nowayout");
  }

  private void refusesDeviceOfSystemdEvenIfForced() throws LabException {
    lab.write(
        "node3", "/usr/local/sbin/systemctl", "755", "#!/bin/sh\necho RuntimeWatchdogUSec=30s\n");
    lab.script("node3", "mkdir -p /run/systemd/system");
    assertRefused(ENABLE + " --force", "node3: systemd is configured to use /dev/watchdog");
    lab.script("node3", "rm -r /run/systemd/system /usr/local/sbin/systemctl");
  }

  private void refusesVirtualMachine() throws LabException {
    lab.write("node3", "/usr/local/sbin/systemd-detect-virt", "755", "#!/bin/sh\necho vmware\n");
    assertRefused(ENABLE, "use fence_vmware_rest");
    assertRefused("rulemaker property set stonith-watchdog-timeout=10s", VIRTUAL);
    assertRefused(
        "/var/lib/rulemaker/tools/crm_attribute -n stonith-watchdog-timeout -v 10s", VIRTUAL);
  }

  private void promisesTwoTimeoutsOfUnknownDriverIfForced() throws LabException {
    lab.write("node3", "/var/lib/lab/watchdog.identity", "644", "iTCO_wdt\n");

    String output = lab.script("node1", ENABLE + " --force");

    assertTrue(
        output.contains("node3: watchdog armed with a timeout of 5s; failover allows 10s"), output);
    String cib = lab.script("node1", "/var/lib/rulemaker/tools/cibadmin --query");
    assertTrue(cib.contains("\"5000/7000\"") && cib.contains("\"10000/7000\""), cib);
  }

  private void reportsVirtualMachineAfterEveryStart() throws LabException {
    String warning = "Watchdog fencing is unsafe on " + VIRTUAL;
    cluster.await("the status warns", () -> status().contains(warning));
    lab.script("node3", "lab-service stop; lab-service start");
    cluster.settle();
    cluster.await("the status warns again", () -> status().contains(warning));
    assertFalse(status().contains("Healthy"), status());

    lab.script("node1", "rulemaker cluster watchdog disable --force");

    assertFalse(status().contains(warning), status());
  }

  private String status() throws LabException {
    return lab.script("node1", "rulemaker status || true");
  }

  private void assertRefused(String command, String reason) throws LabException {
    String output = lab.script("node1", command + " 2>&1 || echo refused");
    assertTrue(output.contains(reason) && output.endsWith("refused\n"), output);
  }
}
