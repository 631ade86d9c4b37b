package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Adopts a site while the unmodified booth has granted it a ticket. With booth's default expiry, no
 * renewal falls into the test. Pacemaker's tools stay installed.
 */
@Tag("long")
class AdoptBoothLabTest {
  private static final String SITE = "node1";
  private static final String ARBITRATOR = "node2";
  private static final String REVOKE = "booth revoke -w -s 10.77.0.101 sales";

  /** {@link BoothLabTest} explains why IPv6 is disabled. */
  private static final String INSTALL_BOOTH =
      """
      [ ! -d /proc/sys/net/ipv6 ] || echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6
      cat > /etc/booth/booth.conf << END
      site = "10.77.0.101"
      arbitrator = 10.77.0.2
      arbitrator = 10.77.0.3
      ticket = sales
      END
      """;

  private static final String CONFIGURATION =
      """
      primitive address ocf:heartbeat:IPaddr2 params ip=10.77.0.101 cidr_netmask=24
      primitive boothd ocf:pacemaker:booth-site op monitor interval=10s
      group booth address boothd
      primitive app ocf:pacemaker:Dummy params state=/run/app
      rsc_ticket app-needs-sales sales: app loss-policy=stop
      property stonith-enabled=false
      """;

  private PacemakerHosts hosts;
  private Lab lab;

  @BeforeEach
  void grantTicket() throws LabException, IOException {
    hosts = PacemakerHosts.create("geo", 3, 1, "/usr/lib/ocf/resource.d/pacemaker/booth-site");
    lab = hosts.lab();
    for (String host : lab.plan().hostsExcept(SITE)) {
      lab.script(host, INSTALL_BOOTH + "boothd daemon > /dev/null 2>&1");
    }
    hosts.start("");
    lab.script(SITE, INSTALL_BOOTH);
    hosts.load(CONFIGURATION);
    hosts.await(SITE, "booth grant -w -s 10.77.0.101 sales");
    hosts.await(SITE, "test -e /run/app");
    lab.script(SITE, "echo original > /run/app"); // A restart would create an empty file.
    assertRefused("");
    hosts.adopt(SITE, "--force");
    assertRefused("--switch");
  }

  @AfterEach
  void down() throws LabException {
    if (hosts != null) {
      hosts.close();
    }
  }

  @Test
  void keepsTheTicketUntilBoothRevokesIt() throws LabException {
    long expiry = Long.parseLong(ticket("expires"));
    hosts.adopt(SITE, "--switch --force");
    hosts.adopt(SITE, "--finish");

    assertEquals("true", ticket("granted"));
    assertEquals(expiry, Long.parseLong(ticket("expires")), 1, "booth rounds to seconds");
    assertEquals("original\n", lab.run(SITE, "cat", "/run/app"));

    lab.script(ARBITRATOR, REVOKE);
    hosts.await(SITE, "test ! -e /run/app");
  }

  @Test
  void rollbackKeepsTheTicketUntilBoothRevokesIt() throws LabException {
    hosts.adopt(SITE, "--switch --force");
    hosts.adopt(SITE, "--finish");
    assertRefused("--back --switch");
    hosts.adopt(SITE, "--back --switch --force");
    hosts.adopt(SITE, "--back --finish");

    hosts.settle();
    assertEquals("original\n", lab.run(SITE, "cat", "/run/app"));
    assertFalse(lab.attempt(SITE, "test", "-e", "/usr/local/sbin/crm_ticket").succeeded());

    lab.script(ARBITRATOR, REVOKE);
    hosts.await(SITE, "test ! -e /run/app");
  }

  @Test
  void doesNotCopyTicketThatWasRevokedWhileNoClusterManagerRan() throws LabException {
    hosts.adopt(SITE, "--switch --force --rulemaker true");
    lab.script(ARBITRATOR, REVOKE);
    lab.run(SITE, "systemctl", "start", "rulemaker");

    String output = hosts.tryAdopt(SITE, "--finish");

    assertTrue(output.contains("would take actions") && output.endsWith("exit code 1"), output);
    hosts.adopt(SITE, "--finish --force");
    hosts.await(SITE, "test ! -e /run/app");
  }

  private void assertRefused(String options) throws LabException {
    String output = hosts.tryAdopt(SITE, options);
    assertTrue(output.contains("active at two sites") && output.endsWith("exit code 1"), output);
  }

  private String ticket(String attribute) throws LabException {
    return lab.script(SITE, "crm_ticket -t sales -G " + attribute).strip();
  }
}
