package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import io.rulemaker.fixtures.ChildJvm;
import io.rulemaker.harness.lab.Disturbance;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the longest tolerated disturbances have no effect on a cluster that uses Kafka. */
@Tag("system")
@Tag("long")
class KafkaDisturbanceLabTest {
  private static final long TOLERATED_MS = LossDetection.DEFAULT.toleratedMs();
  private static final String EXECUTOR = "x1";

  private static final String CONFIGURATION =
      """
      <configuration>
        <crm_config>
          <cluster_property_set id="cib-bootstrap-options">
            <nvpair id="o1" name="stonith-enabled" value="true"/>
          </cluster_property_set>
        </crm_config>
        <nodes/>
        <resources>
          <primitive id="power" class="stonith" type="fence_lab"/>
          <clone id="everywhere">
            <primitive id="r" class="ocf" provider="heartbeat" type="Dummy">
              <operations><op id="r-m" name="monitor" interval="5s"/></operations>
            </primitive>
          </clone>
        </resources>
        <constraints/>
      </configuration>
      """;

  private LiveCluster cluster;
  private Lab lab;
  private int changes;

  private interface Fault {
    void inject() throws LabException;
  }

  @Test
  void fencesNodeOnlyIfDisturbanceOutlastsTimeout() throws LabException {
    List<LabHost> hosts = new ArrayList<>(LabPlan.numbered(3));
    hosts.addAll(LabPlan.executors(1, hosts));
    RulemakerStack stack = new RulemakerStack(ChildJvm.testClassPath(), 1);
    try (LiveCluster started =
        LiveCluster.start(
            "kdisturb", stack, hosts, "nft", "ss", "/usr/lib/ocf/resource.d/heartbeat/Dummy")) {
      cluster = started;
      lab = cluster.lab();
      for (LabHost host : hosts) {
        lab.faults().recordAgentCalls(host.name(), "ocf:heartbeat:Dummy");
      }
      cluster.configure(CONFIGURATION);
      cluster.await("all hosts have started r", () -> startsAndStops().size() == hosts.size());
      String leader = cluster.status().path("leader").asText();
      String follower = lab.plan().hostsExcept(leader).get(0);
      Disturbance disturb = new Disturbance(lab);

      for (String host : List.of(leader, follower, EXECUTOR)) {
        assertNoEffect("blackout of " + host, () -> disturb.blackout(host, TOLERATED_MS));
        assertNoEffect("pause of " + host, () -> disturb.pause(host, TOLERATED_MS));
        assertNoEffect("reset connections of " + host, () -> disturb.resetConnections(host));
      }
      // These come last, because no node is lost during the grace period that follows them.
      assertNoEffect("switch failure", () -> disturb.failSwitch(TOLERATED_MS));
      assertNoEffect("pause of the broker", () -> stack.brokers().pause(TOLERATED_MS));

      lab.network().unplug(follower, 0);
      cluster.await(
          follower + " is fenced",
          () -> lab.powerLog().stream().anyMatch(line -> line.endsWith(" off " + follower)));
    }
  }

  private void assertNoEffect(String name, Fault fault) throws LabException {
    List<String> calls = startsAndStops();
    List<String> power = lab.powerLog();
    String leadership = leadership();

    fault.inject();
    // By then, every timeout that the disturbance has started would have expired.
    Lab.pause(LossDetection.DEFAULT.responseTimeoutMs() - TOLERATED_MS);

    assertEquals(power, lab.powerLog(), name);
    cluster.command("node1", "property", "set", "batch-limit=" + ++changes);
    cluster.settle();
    assertEquals(power, lab.powerLog(), name);
    assertEquals(calls, startsAndStops(), name);
    assertEquals(leadership, leadership(), name);
    for (String host : lab.plan().hostNames()) {
      String log = lab.run(host, "cat", "/var/log/rulemaker/service.log");
      assertFalse(log.contains("Disconnected from brokers"), name + ": " + log);
    }
  }

  private String leadership() throws LabException {
    JsonNode status = cluster.status();
    return status.path("leader").asText() + " in term " + status.path("term").asText();
  }

  private List<String> startsAndStops() throws LabException {
    List<String> calls = new ArrayList<>();
    for (String host : lab.plan().hostNames()) {
      lab.faults().agentCalls(host).stream()
          .map(line -> ActionLog.Call.read(host, line))
          .filter(call -> call.task().equals("start") || call.task().equals("stop"))
          .forEach(call -> calls.add(call.toString()));
    }
    return calls;
  }
}
