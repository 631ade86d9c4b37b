package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the unmodified booth with two sites, each a one-node cluster, and an arbitrator. */
@Tag("long")
class BoothLabTest {
  private static final List<String> SITES = List.of("node1", "node2");
  private static final String ARBITRATOR = "node3";

  /**
   * IPv6 is disabled because boothd 1.0 hangs at startup if the kernel sends the end of its list of
   * IPv6 addresses in the same netlink datagram as the addresses.
   */
  private static final String INSTALL_BOOTH =
      """
      [ ! -d /proc/sys/net/ipv6 ] || echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6
      cat > /etc/booth/booth.conf << END
      site = 10.77.0.101
      site = 10.77.0.102
      arbitrator = 10.77.0.3
      ticket = sales
        expire = 30
        timeout = 2
        retries = 4
        acquire-after = 5
      END
      """;

  private static final String SITE =
      """
      primitive address ocf:heartbeat:IPaddr2 params ip=%s cidr_netmask=24
      primitive boothd ocf:pacemaker:booth-site params config=/etc/booth/booth.conf \
        op monitor interval=10s
      group booth address boothd
      primitive app ocf:pacemaker:Dummy params state=/run/app
      rsc_ticket app-needs-sales sales: app loss-policy=stop
      property stonith-enabled=false
      """;

  @Test
  void ticketMovesOnRequestAndWhenItsSiteIsIsolated() throws LabException {
    try (LiveCluster cluster =
        LiveCluster.bare(
            "booth",
            LabPlan.numbered(3),
            "/usr/lib/ocf/resource.d/pacemaker/booth-site",
            "/usr/lib/ocf/resource.d/pacemaker/Dummy")) {
      Lab lab = cluster.lab();
      lab.script(ARBITRATOR, INSTALL_BOOTH + "boothd daemon > /dev/null 2>&1");
      startSite(cluster, "node1", "10.77.0.101");
      startSite(cluster, "node2", "10.77.0.102");
      assertEquals(List.of(), activeSites(lab));

      lab.run("node1", "booth", "grant", "-s", "10.77.0.101", "sales");
      awaitActiveSites(cluster, "node1");

      lab.run("node1", "booth", "revoke", "-s", "10.77.0.101", "sales");
      awaitActiveSites(cluster);
      lab.run("node2", "booth", "grant", "-s", "10.77.0.102", "sales");
      awaitActiveSites(cluster, "node2");

      lab.run("node2", "ip", "link", "set", "eth0", "down");
      awaitActiveSites(cluster, "node1");
      assertEquals("true\n", lab.run("node1", "crm_ticket", "-t", "sales", "-G", "granted"));
      assertEquals("false\n", lab.run("node2", "crm_ticket", "-t", "sales", "-G", "granted"));
    }
  }

  private static void startSite(LiveCluster cluster, String host, String address)
      throws LabException {
    Lab lab = cluster.lab();
    String member = host + "=" + lab.plan().host(host).address();
    lab.script(host, INSTALL_BOOTH);
    lab.run(host, "rulemaker", "cluster", "init", "site-" + host, member);
    // boothd runs as hacluster, which must be able to call crm_ticket.
    lab.script(host, "echo socket-group: haclient >> /etc/rulemaker/node.yaml");
    lab.run(host, "lab-service", "start");
    cluster.await(
        host + " is idle",
        () -> new RulemakerStack().isSettled(lab, host, List.of(lab.plan().host(host))));
    cluster.installTools(host);
    new RulemakerStack().load(lab, host, SITE.formatted(address));
    cluster.await("booth runs on " + host, () -> !cluster.nodesOn(host, "boothd").isEmpty());
  }

  /** Waits until the application runs at exactly these sites; fails if it ever runs at both. */
  private static void awaitActiveSites(LiveCluster cluster, String... expected)
      throws LabException {
    cluster.await(
        "app runs on " + List.of(expected),
        () -> {
          List<String> active = activeSites(cluster.lab());
          assertNotEquals(SITES, active, "split brain");
          return active.equals(List.of(expected));
        });
  }

  private static List<String> activeSites(Lab lab) throws LabException {
    List<String> active = new ArrayList<>();
    for (String site : SITES) {
      if (Files.exists(lab.file(site, "/run/app"))) {
        active.add(site);
      }
    }
    return active;
  }
}
