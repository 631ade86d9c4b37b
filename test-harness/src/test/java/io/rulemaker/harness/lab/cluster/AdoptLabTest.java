package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LabRequirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Adopts a cluster that runs the distribution's Pacemaker under systemd, then hands the cluster
 * back to Pacemaker. No resource may restart, and every request of a client that polls every 10 ms
 * must succeed.
 */
@Tag("long")
class AdoptLabTest {
  private static final long LIMIT_MS = 120_000;

  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab op monitor interval=60s
      primitive spare stonith:fence_lab params pcmk_host_list="web1 web2" pcmk_delay_base=1s \
        op monitor interval=60s
      primitive vip ocf:heartbeat:IPaddr2 params ip=%s cidr_netmask=24 op monitor interval=10s
      primitive httpd ocf:heartbeat:apache params configfile=/etc/httpd/conf/httpd.conf \
        statusurl="http://127.0.0.1/server-status" op monitor interval=10s
      group web vip httpd
      primitive beat systemd:beat op monitor interval=10s
      primitive db ocf:pacemaker:Stateful op monitor interval=10s role=Promoted \
        op monitor interval=11s role=Unpromoted
      clone dbs db meta promotable=true
      property stonith-enabled=true
      """;

  /**
   * A script that prints a host's service PIDs, the role of the promotable resource, and the host's
   * addresses.
   */
  private static final String LIST_SERVICES =
      """
      cat /var/run/httpd.pid 2> /dev/null || echo no web server
      systemctl show --property=MainPID beat
      cat /run/Stateful-db.state /run/resource-agents/Stateful-db.state 2> /dev/null || true
      ip -o -4 address show dev eth0 | cut -d ' ' -f 7
      """;

  private final PacemakerStack pacemaker = new PacemakerStack();
  private final List<LabHost> hosts = WebCluster.hosts(3);
  private final String first = hosts.get(0).name();
  private Lab lab;

  @BeforeEach
  void startPacemaker() throws LabException, IOException {
    assumeTrue(
        LabRequirements.unmetRequirement().isEmpty(),
        () -> LabRequirements.unmetRequirement().orElseThrow());
    assumeTrue(
        PacemakerStack.unmetRequirement().isEmpty(),
        () -> PacemakerStack.unmetRequirement().orElseThrow());
    Lab.removeAbandoned();
    lab = Lab.create(LabPlan.temporary("adopt", hosts, 256, LiveCluster.program()));
    String unit = Files.readString(Path.of("../cli/dist/src/main/packaging", "rulemaker.service"));
    for (LabHost host : hosts) {
      String name = host.name();
      WebCluster.installWebServer(lab, name);
      lab.write(
          name,
          "/etc/corosync/corosync.conf",
          "644",
          PacemakerStack.corosyncConfiguration(lab.plan()));
      lab.write(name, "/etc/systemd/system/rulemaker.service", "644", unit);
      lab.write(
          name, "/etc/systemd/system/beat.service", "644", "[Service]\nExecStart=sleep infinity\n");
      lab.script(name, "ln -s /usr/local/bin/rulemaker /usr/bin; mkdir -p /var/lib/corosync");
      lab.useSystemd(name);
      lab.run(name, "systemctl", "enable", "--now", "corosync", "pacemaker");
    }
    settle();
    pacemaker.load(lab, first, CONFIGURATION.formatted(lab.plan().address(26)));
    settle();
  }

  @AfterEach
  void down() throws LabException {
    if (lab != null) {
      lab.close();
    }
  }

  private void settle() throws LabException {
    WebCluster.await("Pacemaker is idle", LIMIT_MS, () -> pacemaker.isSettled(lab, first, hosts));
  }

  private Map<String, String> runningServices() throws LabException {
    Map<String, String> all = new TreeMap<>();
    for (LabHost host : hosts) {
      all.put(host.name(), lab.script(host.name(), LIST_SERVICES));
    }
    return all;
  }

  private void adopt(String host, String... options) throws LabException {
    String command = "rulemaker cluster adopt " + String.join(" ", options);
    String output =
        lab.attempt(host, "sh", "-c", command + " 2>&1; echo ended with $?").output().strip();
    assertTrue(output.endsWith("ended with 0"), host + ": " + command + ":\n" + output);
  }

  @Test
  void adoptsAndHandsBackClusterWithoutDowntime() throws LabException {
    Map<String, String> before = runningServices();
    assertTrue(before.toString().contains("192.168.1.26/24"), before.toString());
    try (WebMonitor client =
        new WebMonitor(lab, lab.plan().address(26), 10, WebMonitor.LONG_REQUEST_TIMEOUT_MS)) {
      client.awaitPage(0, LIMIT_MS);
      long begin = System.currentTimeMillis();
      adopt(first, "--check");
      adopt(first);
      Invitations.join(lab, first);
      for (LabHost host : hosts) {
        adopt(host.name(), "--switch");
      }
      adopt(first, "--finish");
      assertEquals(before, runningServices(), "after the adoption");

      for (LabHost host : hosts) {
        adopt(host.name(), "--back", "--switch");
      }
      adopt(first, "--back", "--finish");
      settle();
      assertEquals(before, runningServices(), "after the hand-back");
      long longest = client.longestOutage(begin).orElseThrow().milliseconds();
      String figures = client.requestCount(begin) + " requests; longest gap " + longest + " ms";
      assertEquals(0, client.failureCount(begin), figures);
      System.out.println("No failures in " + figures);
    }
  }
}
