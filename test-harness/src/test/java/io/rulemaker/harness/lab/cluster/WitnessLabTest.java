package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabPlan;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests two or four hosts with watchdogs, a witness and no fence device. {@code lab bench safety
 * --stack rulemaker-witness} covers many more faults.
 */
@Tag("system")
class WitnessLabTest {
  private static final String STATE = "/run/r.state";

  /** Returns the hosts on which the resource actually runs. */
  private static List<String> owners(LiveCluster cluster) throws LabException {
    List<String> owners = new ArrayList<>();
    for (String host : cluster.lab().plan().hostNames()) {
      if (cluster.lab().isOn(host)
          && cluster.lab().attempt(host, "test", "-e", STATE).succeeded()) {
        owners.add(host);
      }
    }
    return owners;
  }

  private static LiveCluster start() throws LabException {
    return start(2);
  }

  private static LiveCluster start(int members) throws LabException {
    return LiveCluster.start(
        "witness",
        RulemakerStack.withWitness().withShortTimeout(),
        LabPlan.numbered(members),
        "/usr/lib/ocf/resource.d/heartbeat/Dummy");
  }

  private static void startResource(LiveCluster cluster) throws LabException {
    cluster.configure(
        """
          <configuration>
            <crm_config><cluster_property_set id="cib-bootstrap-options"/></crm_config>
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
          """);
    cluster.await("r runs", () -> owners(cluster).size() == 1);
  }

  @Test
  void stopsResourceOnIsolatedHostBeforePeerStartsIt() throws LabException {
    try (LiveCluster cluster = start()) {
      startResource(cluster);
      assertTrue(cluster.command("node1", "status").contains(":7820 has a vote"));
      String active = owners(cluster).get(0);
      String other = active.equals("node1") ? "node2" : "node1";
      cluster.lab().network().unplug(active);
      cluster.await(
          "r runs only on the other host",
          () -> {
            List<String> owners = owners(cluster);
            assertTrue(owners.size() < 2, "r runs on both hosts");
            return owners.equals(List.of(other));
          });
      assertEquals(
          true, cluster.json(other, "status", "--output-as=json").path("quorate").asBoolean());
    }
  }

  @Test
  @Tag("long")
  void stopsWholeClusterWithoutWatchdogReset() throws LabException {
    try (LiveCluster cluster = start()) {
      startResource(cluster);
      List<String> hosts = List.of("node1", "node2");
      for (String host : hosts) {
        cluster.lab().run(host, "touch", "/run/not-reset");
      }

      cluster.lab().run("node1", "rulemaker", "cluster", "stop", "--all");

      for (String host : hosts) {
        // Together, the two waits outlast the grace period and the watchdog.
        cluster.lab().run(host, "sh", "-c", "sleep 15; test -e /run/not-reset");
        assertFalse(cluster.lab().attempt(host, "rulemaker", "status").succeeded());
      }
      assertEquals(List.of(), owners(cluster));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("long")
  void oneOfTwoRoomsKeepsTheResource(boolean powerFails) throws LabException {
    try (LiveCluster cluster = start(4)) {
      startResource(cluster);
      Lab lab = cluster.lab();
      List<String> hosts = lab.plan().hostNames();
      for (String host : hosts) {
        cluster.await(
            "the witness is ready",
            () -> lab.attempt(host, "rulemaker", "status").output().contains("has a vote"));
      }
      List<String> active =
          hosts.indexOf(owners(cluster).get(0)) < 2 ? hosts.subList(0, 2) : hosts.subList(2, 4);
      List<String> other = hosts.stream().filter(host -> !active.contains(host)).toList();
      for (String host : active) {
        if (powerFails) {
          lab.powerOff(host);
        }
        for (String peer : other) {
          lab.network().cut(host, peer);
        }
      }

      cluster.await(
          "one room has fenced the other, and runs r",
          () -> {
            List<String> owners = owners(cluster);
            assertTrue(owners.size() < 2, "r runs on " + owners);
            if (owners.isEmpty()) {
              return false;
            }
            String status = lab.attempt(owners.get(0), "rulemaker", "status").output();
            List<String> lost = active.contains(owners.get(0)) ? other : active;
            return status.contains("partition with quorum")
                && status.contains("OFFLINE: [ " + String.join(" ", lost) + " ]");
          });
    }
  }
}
