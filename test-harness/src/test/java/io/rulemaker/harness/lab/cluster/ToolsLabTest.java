package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the low-level tools inside a real node service, called by agents and by other users. */
@Tag("system")
class ToolsLabTest {
  private static final String HOST = "node1";
  private static final String AGENTS = "/usr/lib/ocf/resource.d/pacemaker/";

  private static final String CONFIGURATION =
      """
      primitive power stonith:fence_lab
      primitive db ocf:pacemaker:Stateful
      clone dbs db meta promotable=true
      primitive flag ocf:pacemaker:attribute params name=flag active_value=up
      primitive vault ocf:pacemaker:Dummy params passwd=hidden
      primitive reach ocf:pacemaker:ping params host_list=10.77.0.99 dampen=8s attempts=1 \\
        op monitor interval=2s
      role reader deny ref:vault read xpath:/cib
      acl_target nobody reader
      property enable-acl=true
      """;

  private static LiveCluster cluster;

  @BeforeAll
  static void start() throws LabException {
    cluster =
        LiveCluster.start(
            "tools",
            LabPlan.numbered(1),
            AGENTS + "Stateful",
            AGENTS + "attribute",
            "/usr/bin/ping");
    cluster.installTools(HOST);
    cluster.lab().write(HOST, "/tmp/tools.crm", "644", CONFIGURATION);
    String file = cluster.lab().file(HOST, "/tmp/tools.crm").toString();
    cluster.command(HOST, "configure", "load", file, "--force");
    cluster.settle();
  }

  @AfterAll
  static void stop() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void agentsSetPromotionScoresAndAttributes() throws LabException {
    assertEquals("10\n", run("crm_attribute -l reboot -n master-db -G -q"));
    assertEquals("up\n", run("crm_attribute -l reboot -n flag -G -q"));
  }

  @Test
  void pingAgentUpdatesItsAttributeIfItIsMonitoredMoreOftenThanTheDampeningDelay()
      throws LabException {
    String query = "crm_attribute -l reboot -n pingd -G -q -d unset";
    cluster.await("the address is unreachable", () -> run(query).equals("0\n"));

    run("ip address add 10.77.0.99/32 dev lo");

    cluster.await("the address is reachable", () -> run(query).equals("1\n"));
  }

  @Test
  void callerHasOnlyItsOwnPermissions() throws LabException {
    run("chmod 755 /run/rulemaker; chmod 666 /run/rulemaker/node.sock.tool");
    String nobody = "setpriv --reuid nobody --clear-groups env CIB_user=root USER=root ";

    String visible = run(nobody + "cibadmin -Q");
    assertTrue(visible.contains("Stateful"), visible);
    assertFalse(visible.contains("hidden"), visible);
    assertTrue(run("cibadmin -Q").contains("hidden"));

    assertEquals("4\n", run(nobody + "crm_attribute -n batch-limit -v 7 2> /dev/null || echo $?"));
    assertFalse(run("cibadmin -Q").contains("batch-limit"));

    run(nobody + "crm_mon -1 --output-to /etc/status || true");
    assertEquals("", run("find /etc -maxdepth 1 -name status"));
  }

  @Test
  void corosyncConfListsTheMembers() throws LabException {
    String text = run("cat /var/lib/rulemaker/corosync.conf");

    assertTrue(text.matches("(?s).*ring0_addr: [\\d.]+\n +name: node1\n +nodeid: 1\n.*"), text);
  }

  @Test
  void corosyncToolsReportTheIdAndAddressOfAnInitialMember() throws LabException {
    assertEquals("10.77.0.1\n", run("corosync-cfgtool -a 1"));
  }

  private static String run(String script) throws LabException {
    return cluster.lab().script(HOST, script);
  }
}
