package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code cluster backup}, {@code cluster restore} and {@code cluster recover} on lab hosts.
 */
@Tag("long")
class RestoreLabTest {
  private static final String AGENT = "/usr/lib/ocf/resource.d/heartbeat/Dummy";
  private static final String ARCHIVE = "/shared/backup.tar.gz";
  private static final String CONFIGURATION =
      """
      <configuration>
        <crm_config><cluster_property_set id="cib-bootstrap-options">
          <nvpair id="deadtime" name="dc-deadtime" value="5s"/>
        </cluster_property_set></crm_config>
        <nodes/>
        <resources>
          <primitive id="r" class="ocf" provider="heartbeat" type="Dummy">
            <instance_attributes id="r-p">
              <nvpair id="r-state" name="state" value="/run/r.state"/>
            </instance_attributes>
          </primitive>
        </resources>
        <constraints/>
      </configuration>
      """;

  @Test
  void failsOverWithWitnessAfterBothMembersAreRestored() throws LabException, IOException {
    RulemakerStack stack = RulemakerStack.withWitness().withShortTimeout();
    try (LiveCluster cluster = LiveCluster.start("restore", stack, LabPlan.numbered(2), AGENT)) {
      Lab lab = cluster.lab();
      cluster.configure(CONFIGURATION);
      // A member that fails before its watchdog is known to the other cannot be fenced.
      cluster.await("r runs", () -> runsOn(lab, "node1") || runsOn(lab, "node2"));
      cluster.settle();
      lab.run("node1", "rulemaker", "cluster", "backup", ARCHIVE);
      failOver(cluster, "node1", "node2");
      failOver(cluster, "node2", "node1");

      List<String> hosts = List.of("node1", "node2");
      for (String host : hosts) {
        powerOffAndDisable(lab, host);
      }
      for (String host : hosts) {
        restore(lab, host);
      }
      enroll(lab, "node1", "node2");
      enroll(lab, "node2", "node1");
      stack.witness().enroll(PublicNodeKey.parse(key(lab, "node1")).orElseThrow());
      awaitStatus(cluster, "node1", "Recovering (no vote yet): node");
      awaitStatus(cluster, "node1", "would NOT vote for node1");
      cluster.await(
          "both are connected",
          () ->
              cluster.json("node1", "status", "--output-as=json").at("/voting/recovering").size()
                  == 2);
      assertFalse(lab.attempt("node1", "rulemaker", "cluster", "recover").succeeded());
      assertFalse(isQuorate(cluster, "node1"));

      lab.run("node1", "rulemaker", "cluster", "recover", "--force");
      cluster.settle();
      for (String host : hosts) {
        awaitStatus(cluster, host, "would grant it to " + host);
      }
      cluster.await("r runs", () -> runsOn(lab, "node1") || runsOn(lab, "node2"));
      boolean onFirst = runsOn(lab, "node1");
      lab.powerOff(onFirst ? "node1" : "node2");
      cluster.await("r fails over", () -> runsOn(lab, onFirst ? "node2" : "node1"));
    }
  }

  @Test
  void keepsAcknowledgedChangeWhenRestoredMemberJoinsOutdatedMember() throws LabException {
    try (LiveCluster cluster = LiveCluster.start("restore", LabPlan.numbered(3), AGENT)) {
      Lab lab = cluster.lab();
      cluster.configure(CONFIGURATION);
      lab.run("node2", "rulemaker", "cluster", "backup", ARCHIVE);
      lab.run("node3", "lab-service", "stop");
      cluster.command("node1", "resource", "meta", "r", "acknowledged=yes");
      lab.powerOff("node1");
      powerOffAndDisable(lab, "node2");

      restore(lab, "node2");
      enroll(lab, "node2", "node3");
      lab.run("node3", "lab-service", "start");
      awaitStatus(cluster, "node3", "Recovering (no vote yet): node2");
      cluster.await(
          "node2 follows node3",
          () ->
              cluster
                  .json("node2", "status", "--output-as=json")
                  .path("leader")
                  .asText()
                  .equals("node3"));
      assertFalse(isQuorate(cluster, "node3"));

      lab.powerOn("node1");
      cluster.settle();
      cluster.await(
          "node2 has caught up", () -> !cluster.command("node2", "status").contains("Recovering"));
      lab.powerOff("node1");
      cluster.settle();
      assertTrue(isQuorate(cluster, "node2"));
      assertTrue(cluster.command("node2", "configure", "show").contains("acknowledged=yes"));
    }
  }

  private static void failOver(LiveCluster cluster, String from, String to) throws LabException {
    cluster.lab().powerOff(from);
    cluster.settle();
    cluster.await("r runs on " + to, () -> runsOn(cluster.lab(), to));
    cluster.lab().powerOn(from);
    cluster.settle();
  }

  /** Powers a host off; its service does not start at the next boot. */
  private static void powerOffAndDisable(Lab lab, String host) throws LabException {
    lab.run(host, "lab-service", "disable");
    lab.powerOff(host);
  }

  private static void restore(Lab lab, String host) throws LabException {
    lab.powerOn(host);
    lab.run(host, "rulemaker", "cluster", "destroy", "--yes");
    lab.run(host, "rulemaker", "cluster", "restore", ARCHIVE, "--node", host);
    lab.run(host, "lab-service", "enable");
    lab.run(host, "lab-service", "start");
  }

  private static String key(Lab lab, String host) throws LabException {
    return lab.run(host, "rulemaker", "cluster", "keys", "list", "--own").strip();
  }

  private static void enroll(Lab lab, String host, String on) throws LabException {
    lab.run(on, "rulemaker", "cluster", "keys", "enroll", key(lab, host));
  }

  private static void awaitStatus(LiveCluster cluster, String host, String text)
      throws LabException {
    RulemakerStack stack = new RulemakerStack();
    cluster.await(
        host + " reports: " + text,
        () ->
            stack.state(cluster.lab(), host).isPresent()
                && cluster.command(host, "status").contains(text));
  }

  private static boolean isQuorate(LiveCluster cluster, String host) throws LabException {
    return cluster.json(host, "status", "--output-as=json").path("quorate").asBoolean();
  }

  private static boolean runsOn(Lab lab, String host) throws LabException {
    return lab.attempt(host, "test", "-e", "/run/r.state").succeeded();
  }
}
