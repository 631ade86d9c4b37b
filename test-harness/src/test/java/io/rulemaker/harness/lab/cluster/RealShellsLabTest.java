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

/** Changes a running cluster with the distribution's pcs and crmsh. */
@Tag("long")
class RealShellsLabTest {
  private static final String HOST = "node1";

  /** Installs the programs and the node list at the same paths as the packages. */
  private static final String INSTALL =
      """
      for tool in /var/lib/rulemaker/tools/*; do
        case ${tool##*/} in
          pacemaker-*) directory=/usr/lib/pacemaker ;;
          *) directory=/usr/sbin ;;
        esac
        mkdir -p $directory
        ln -sf "$tool" $directory
      done
      ln -s /usr/local/bin/rulemaker /usr/bin
      mkdir -p /etc/corosync
      ln -sf /var/lib/rulemaker/corosync.conf /etc/corosync
      """;

  private static LiveCluster cluster;

  @BeforeAll
  static void start() throws LabException {
    cluster =
        LiveCluster.start(
            "shells",
            LabPlan.numbered(2),
            "/usr/sbin/pcs",
            "/usr/sbin/crm",
            "/usr/lib/ocf/resource.d/pacemaker/Dummy");
    run(INSTALL);
    run("crm_attribute -n stonith-enabled -v false");
  }

  @AfterAll
  static void stop() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void pcsCreatesMovesStopsAndDeletesResource() throws LabException {
    run("pcs resource create p ocf:pacemaker:Dummy fake=x op monitor interval=300s");
    run("pcs constraint location p prefers node1=5");
    assertRunsOn("p", "node1");
    run("pcs resource meta p resource-stickiness=100");

    run("pcs resource move p node2");
    assertRunsOn("p", "node2");
    assertFalse(run("cibadmin -Q -o constraints").contains("cli-"));

    run("pcs resource disable p --wait=60");
    assertTrue(run("crm_resource -r p -W 2>&1").contains("NOT running"));

    run("pcs resource delete p");
    assertFalse(run("cibadmin -Q -o resources").contains("id=\"p\""));
  }

  @Test
  void crmshCreatesMovesAndStopsResource() throws LabException {
    String output = run("crm configure primitive c ocf:pacemaker:Dummy 2>&1 || echo ERROR");
    assertFalse(output.contains("ERROR"), output);
    run("crm configure location c-node2 c 7: node2");
    assertRunsOn("c", "node2");

    run("crm node standby node2");
    assertRunsOn("c", "node1");
    run("crm node online node2");
    assertRunsOn("c", "node2");

    run("crm resource stop c");
    cluster.settle();
    assertTrue(run("crm_resource -r c -W 2>&1").contains("NOT running"));
  }

  @Test
  void crmshEndsStandbyOfNodeWithoutNumericId() throws LabException {
    run("rulemaker configure load '<node id=\"node2\" uname=\"node2\"/>'");
    cluster.settle();
    run("rulemaker node standby node2");
    assertTrue(run("crm_mon -1").contains("standby"));

    run("crm node online node2");

    assertFalse(run("crm_mon -1").contains("standby"));
  }

  @Test
  void pcsBacksUpTheCurrentConfiguration() throws LabException {
    run("pcs property set batch-limit=17");
    String backup = "pcs config backup | tar -xjO cib.xml";
    cluster.await(
        "the backup has the change",
        () -> cluster.lab().attempt(HOST, "sh", "-c", backup).output().contains("batch-limit"));
    run(backup + " > /root/cib.xml; pcs property set batch-limit=3");

    run("rulemaker configure replace /root/cib.xml");

    assertEquals("17", run("rulemaker property get batch-limit").strip());
  }

  private static void assertRunsOn(String resource, String node) throws LabException {
    cluster.settle();
    String location = run("crm_resource -W -r " + resource + " 2>&1");
    assertTrue(location.contains("running on: " + node), location);
  }

  private static String run(String script) throws LabException {
    return cluster.lab().script(HOST, script);
  }
}
