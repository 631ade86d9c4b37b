package io.rulemaker.harness.procedure;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.cluster.ClusterStack;
import io.rulemaker.harness.lab.cluster.PacemakerStack;
import io.rulemaker.harness.lab.cluster.RulemakerStack;
import io.rulemaker.tools.Tools;
import java.time.Duration;

/** A cluster manager, with the shell scripts in which its operation differs from the other's. */
enum Product {
  PACEMAKER(
      """
      install -d -o hacluster -g haclient /var/lib/pacemaker/cib /var/lib/pacemaker/pengine
      # This transport starts with less CPU time.
      sed -i 's/transport: knet/transport: udpu/' /etc/corosync/corosync.conf
      mkdir -p /var/lib/lab/tools /etc/corosync/uidgid.d
      for tool in cibadmin crm_attribute crm_node crm_resource stonith_admin; do
        mv /usr/sbin/$tool /var/lib/lab/tools
        ln -s /var/lib/lab/recording-tool /usr/sbin/$tool
      done
      install -o hacluster -g haclient -m 600 /var/lib/lab/cib.xml /var/lib/pacemaker/cib
      """,
      "! pid=$(pidof corosync) || { kill $pid; while [ -e /proc/$pid ]; do sleep 0.1; done; }",
      "rm -rf /var/lib/pacemaker/cib/* /var/lib/corosync/*"),
  RULEMAKER(
      """
      for tool in %s; do
        case $tool in
          pacemaker-*) ln -sf /var/lib/rulemaker/tools/$tool /usr/lib/pacemaker ;;
          *) ln -sf /var/lib/rulemaker/tools/$tool /usr/sbin ;;
        esac
      done
      ln -sf /usr/local/bin/rulemaker /usr/bin
      mkdir -p /etc/corosync
      ln -s /var/lib/rulemaker/corosync.conf /etc/corosync
      """
          .formatted(String.join(" ", Tools.names())),
      ":",
      "rm -rf /var/lib/rulemaker/*");

  /** Shortens Pacemaker's wait for an existing leader, which is 20 s by default. */
  private static final String DEAD_TIME =
      "<nvpair id=\"dead-time\" name=\"dc-deadtime\" value=\"5s\"/>";

  private static final String EMPTY_CIB =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
        <configuration>
          <crm_config><cluster_property_set id="cib-bootstrap-options"></cluster_property_set></crm_config>
          <nodes/><resources/><constraints/>
        </configuration>
        <status/>
      </cib>
      """;

  private final String installScript;

  /** Runs after the cluster service has exited. */
  final String afterStopScript;

  /** Deletes the cluster's data, but not the settings or keys of the node. */
  final String wipeScript;

  Product(String installScript, String afterStopScript, String wipeScript) {
    this.installScript = installScript;
    this.afterStopScript = afterStopScript;
    this.wipeScript = wipeScript;
  }

  /** Installs the product and its low-level tools on all hosts, without starting it. */
  ClusterStack install(Lab lab) throws LabException {
    // Both exclude a silent node after about 7 s.
    ClusterStack stack =
        this == PACEMAKER
            ? new PacemakerStack().lossDetection(Duration.ofSeconds(3))
            : new RulemakerStack().lossDetection(Duration.ofSeconds(7));
    stack.install(lab);
    for (String node : Procedure.NODES) {
      if (this == PACEMAKER) {
        lab.write(
            node,
            "/var/lib/lab/recording-tool",
            "755",
            LabIo.resource(Product.class, "recording-tool"));
        lab.write(node, "/var/lib/lab/cib.xml", "644", tuned(EMPTY_CIB));
      }
      lab.script(node, installScript);
    }
    return stack;
  }

  /** Adapts the cluster properties in the XML of a configuration to the product. */
  String tuned(String xml) {
    if (this == PACEMAKER) {
      return xml.replaceFirst("</cluster_property_set>", DEAD_TIME + "$0");
    }
    // Rulemaker rejects this policy for three nodes. A cluster that has it anyway applies freeze.
    return xml.replaceFirst("(no-quorum-policy\" value=\")ignore", "$1freeze");
  }
}
