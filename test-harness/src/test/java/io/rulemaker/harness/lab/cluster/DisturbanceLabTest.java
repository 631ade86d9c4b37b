package io.rulemaker.harness.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.harness.lab.Disturbance;
import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabHost;
import io.rulemaker.harness.lab.LabPlan;
import io.rulemaker.harness.lab.LocalCommandRunner;
import io.rulemaker.scheduler.config.LossDetection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the longest disturbances that the default loss detection time tolerates neither stop,
 * start nor fence anything. Each host runs one resource.
 */
@Tag("system")
class DisturbanceLabTest {
  private static final String AGENT = "ocf:heartbeat:Dummy";
  private static final long TOLERATED_MS = LossDetection.DEFAULT.toleratedMs();

  /** Shorter than the timeout of the watchdogs, which reset a host that is paused for longer. */
  private static final long WATCHDOG_PAUSE_MS = 1_500;

  private LossDetection timeout = LossDetection.DEFAULT;
  private LiveCluster cluster;
  private Lab lab;
  private Disturbance disturbance;
  private String leader;
  private String follower;
  private List<String> initialEffects;

  private interface Action {
    void run() throws LabException;
  }

  @AfterEach
  void down() throws LabException {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  void resetConnectionsAndFailedSwitchCauseNoFailover() throws LabException {
    start(new RulemakerStack(), LabPlan.numbered(3), 1);

    assertHarmless("reset connections", () -> disturbance.resetConnections(follower));
    assertHarmless("a failed switch", () -> disturbance.failSwitch(TOLERATED_MS));
  }

  @Test
  @Tag("long")
  void disturbedLeaderCausesNoFailover() throws LabException {
    start(new RulemakerStack(), LabPlan.numbered(3), 1);

    assertToleratesDisturbancesOf(leader, TOLERATED_MS);
  }

  @Test
  @Tag("long")
  void disturbedFollowerCausesFailoverOnlyAfterLossDetectionTime() throws LabException {
    start(new RulemakerStack(), LabPlan.numbered(3), 1);

    assertToleratesDisturbancesOf(follower, TOLERATED_MS);
    assertFailsOverAfterLongerBlackout(follower);
  }

  @Test
  @Tag("long")
  void disturbancesOfBothLinksCauseNoFailover() throws LabException {
    start(new RulemakerStack(), LabPlan.numbered(3), 2);

    assertToleratesDisturbancesOf(follower, TOLERATED_MS);
    assertHarmless("a failed switch", () -> disturbance.failSwitch(TOLERATED_MS));
  }

  @Test
  @Tag("long")
  void disturbedExecutorCausesFailoverOnlyAfterLossDetectionTime() throws LabException {
    List<LabHost> hosts = new ArrayList<>(LabPlan.numbered(1));
    hosts.addAll(LabPlan.executors(1, hosts));
    start(new RulemakerStack(), hosts, 1);

    assertToleratesDisturbancesOf("x1", TOLERATED_MS);
    assertHarmless("a pause of the only member", () -> disturbance.pause(leader, TOLERATED_MS));
    assertFailsOverAfterLongerBlackout("x1");
  }

  @Test
  @Tag("long")
  void disturbedMembersWithWitnessAndWatchdogsCauseNoReset() throws LabException {
    start(RulemakerStack.withWitness(), LabPlan.numbered(2), 1);

    assertToleratesDisturbancesOf(leader, WATCHDOG_PAUSE_MS);
    assertHarmless(
        "a blackout of the follower", () -> disturbance.blackout(follower, TOLERATED_MS));
    assertHarmless("a failed switch", () -> disturbance.failSwitch(TOLERATED_MS));
  }

  @Test
  @Tag("long")
  void disturbedWitnessCausesNoResetWhileItsVoteIsNeeded() throws LabException {
    RulemakerStack stack = RulemakerStack.withWitness();
    start(stack, LabPlan.numbered(2), 1);
    lab.script(follower, "lab-service stop");
    cluster.await("the failover", () -> startsOf(follower, leader) == 1);
    initialEffects = effects();
    String witness = String.valueOf(stack.witness().process().pid());

    assertHarmless(
        "a blackout", () -> disturbance.drop(List.of(lab.plan().clientAddress()), TOLERATED_MS));
    assertHarmless("reset connections", () -> disturbance.resetConnections(Lab.CLIENT));
    assertHarmless(
        "a pause",
        () -> {
          LocalCommandRunner.run("kill", "-STOP", witness);
          Lab.pause(TOLERATED_MS);
          LocalCommandRunner.run("kill", "-CONT", witness);
        });
  }

  @Test
  @Tag("long")
  void clusterWorksAndWarnsIfFirewallBlocksUdp() throws LabException {
    start(new RulemakerStack(), LabPlan.numbered(3), 1);
    String rules =
        "table ip udp_off { chain input { type filter hook input priority 0; udp dport 7800 drop; }; }";

    assertHarmless("blocked UDP", () -> lab.run(follower, "nft", rules));
    assertHarmless("a pause", () -> disturbance.pause(follower, TOLERATED_MS));
    assertHarmless("a blackout", () -> disturbance.blackout(follower, TOLERATED_MS - 2_000));
    String log = lab.run(leader, "cat", "/var/log/rulemaker/service.log");
    assertEquals(1, log.lines().filter(line -> line.contains("but not over UDP")).count(), log);
    String status = lab.run(leader, "sh", "-c", "rulemaker status || true");
    assertTrue(status.contains("UDP is blocked"), status);
  }

  /** Linux repeats ARP requests once per second, which is longer than the shortest margin. */
  @ParameterizedTest
  @ValueSource(longs = {1_000, 3_000, 7_000})
  @Tag("long")
  void carrierLossCausesNoFailover(long lossDetectionMs) throws LabException {
    timeout = new LossDetection(lossDetectionMs);
    List<LabHost> hosts = new ArrayList<>(LabPlan.numbered(3));
    hosts.addAll(LabPlan.executors(1, hosts));
    start(new RulemakerStack().lossDetection(Duration.ofMillis(lossDetectionMs)), hosts, 1);

    for (List<String> affected :
        List.of(List.of(follower), List.of(leader), List.of("x1"), lab.plan().hostNames())) {
      assertHarmless(
          "a carrier loss on " + affected,
          () -> disturbance.loseCarrier(affected, timeout.toleratedMs()));
    }
  }

  private void start(RulemakerStack stack, List<LabHost> hosts, int links) throws LabException {
    cluster =
        LiveCluster.start(
            "disturb", stack, hosts, links, "/usr/lib/ocf/resource.d/heartbeat/Dummy", "nft");
    lab = cluster.lab();
    disturbance = new Disturbance(lab);
    StringBuilder resources = new StringBuilder();
    StringBuilder constraints = new StringBuilder();
    if (!stack.hasWitness()) {
      resources.append("<primitive id='power' class='stonith' type='fence_lab'/>");
    }
    for (String host : lab.plan().hostNames()) {
      lab.faults().recordAgentCalls(host, AGENT);
      resources.append(
          "<primitive id='r-%s' class='ocf' provider='heartbeat' type='Dummy'/>".formatted(host));
      constraints.append(
          "<rsc_location id='at-%1$s' rsc='r-%1$s' node='%1$s' score='100'/>".formatted(host));
    }
    cluster.configure(
        """
        <configuration>
          <crm_config><cluster_property_set id="cib-bootstrap-options"/></crm_config>
          <nodes/><resources>%s</resources><constraints>%s</constraints>
        </configuration>
        """
            .formatted(resources, constraints));
    for (String host : lab.plan().hostNames()) {
      cluster.await(host + " runs its resource", () -> startsOf(host, host) > 0);
    }
    cluster.settle();
    leader = cluster.status().path("leader").asText();
    follower = lab.plan().hostsExcept(leader).get(0);
    initialEffects = effects();
  }

  private void assertToleratesDisturbancesOf(String host, long pauseMs) throws LabException {
    assertHarmless("a pause", () -> disturbance.pause(host, pauseMs));
    assertHarmless("a blackout", () -> disturbance.blackout(host, TOLERATED_MS));
    assertHarmless("reset connections", () -> disturbance.resetConnections(host));
    assertHarmless("a rejecting firewall", () -> disturbance.reject(host, TOLERATED_MS));
  }

  /** Observes the cluster until every timeout that the disturbance has started would expire. */
  private void assertHarmless(String what, Action disturb) throws LabException {
    long endNs = System.nanoTime() + (timeout.responseTimeoutMs() + 2_000) * 1_000_000;
    disturb.run();
    Lab.pause(Math.max(0, (endNs - System.nanoTime()) / 1_000_000));
    List<String> effects = effects();
    if (!effects.equals(initialEffects)) {
      assertEquals(initialEffects, effects, "after " + what + "\n" + cluster.diagnostics());
    }
    assertTrue(
        cluster.json(leader, "status", "--output-as=json").path("quorate").asBoolean(), what);
  }

  private void assertFailsOverAfterLongerBlackout(String host) throws LabException {
    int earlier = lab.powerLog().size();
    disturbance.blackout(host, LossDetection.DEFAULT.ms() + 1_000);
    cluster.await(
        host + " is fenced",
        () ->
            lab.powerLog().stream().skip(earlier).anyMatch(line -> line.endsWith(" off " + host)));
  }

  /** Returns how often the resource of one host has started on a host. */
  private long startsOf(String owner, String host) throws LabException {
    return lab.faults().agentCalls(host).stream()
        .filter(call -> call.contains(" r-" + owner + " start "))
        .count();
  }

  /** Returns the records of the power switch, and of the agents' starts and stops. */
  private List<String> effects() throws LabException {
    List<String> effects = new ArrayList<>(lab.powerLog());
    for (String host : lab.plan().hostNames()) {
      if (lab.isOn(host)) {
        lab.faults().agentCalls(host).stream()
            .filter(call -> call.matches(".* (start|stop) .*"))
            .forEach(effects::add);
      }
    }
    return effects;
  }
}
