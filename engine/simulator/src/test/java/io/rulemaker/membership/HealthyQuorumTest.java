package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import io.rulemaker.cib.text.ClusterReader;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.port.Message;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.simulator.RandomChoices;
import io.rulemaker.simulator.SimulatedMachine;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.Timing;
import io.rulemaker.simulator.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests that a faulty member neither harms the healthy members nor prevents them from providing
 * service.
 */
class HealthyQuorumTest {
  private static final String DEVICE = "primitive power stonith:fence_lab\n";
  private static final String WATCHDOGS = "property stonith-watchdog-timeout=10s\n";
  private static final String DB_ON_N2 = "primitive db Dummy\nlocation home db 100: n2\n";

  private static final Timing TIMING = new Timing(1_000, 100, 3_000, 500, -1);

  private VirtualCluster cluster;
  private boolean brokers;
  private List<String> executors = List.of();

  @Test
  void doesNotFenceFirstLostFollowerWhenLeaderLinkFails() throws Exception {
    start(3, DEVICE + DB_ON_N2);
    assertEquals("n1", cluster.leader().name());
    cut("n1", "n2");
    cluster.pass(300);
    cut("n1", "n3");
    cluster.pass(30_000);

    assertEquals(Set.of("n1"), cluster.fencer().drainFencedNodes());
    assertEquals(Set.of("n2"), cluster.actualState().nodesOf("db"));
  }

  @Test
  void doesNotFenceFollowerThatDetectsLeaderFailureLate() throws Exception {
    start(5, DEVICE + DB_ON_N2);
    cluster.network().setViewFrozen("n2", true); // n2 notices only through lease expiry.
    List.of("n2", "n3", "n4").forEach(follower -> cut("n1", follower));
    cluster.pass(700);
    cut("n1", "n5");
    cluster.pass(30_000);

    assertEquals(Set.of("n1"), cluster.fencer().drainFencedNodes());
  }

  @Test
  void keepsResourcesRunningWhenLeaderLosesFollowersOneByOne() throws Exception {
    start(5, DEVICE + DB_ON_N2);
    List.of("n3", "n4", "n5").forEach(follower -> cluster.network().cut(follower, "n1"));
    cluster.pass(300);
    cluster.network().cut("n2", "n1");

    for (int ms = 0; ms < 30_000; ms += 100) {
      cluster.pass(100);
      assertEquals(Set.of("n2"), cluster.actualState().nodesOf("db"));
    }
  }

  @Test
  void completesWatchdogWaitDespiteCrashLoopOfAnotherNode() throws Exception {
    start(5, WATCHDOGS + DB_ON_N2);
    SimulatedMachine crashing = cluster.machine("n5");
    cluster.machine("n2").powerOff("power loss");
    for (int i = 0; i < 12; i++) {
      crashing.kill();
      cluster.pass(4_000);
      crashing.start();
      cluster.pass(1_000);
    }

    assertEquals(1, cluster.actualState().nodesOf("db").size());
    assertEquals(List.of(), cluster.actualState().drainViolations());
  }

  @Test
  void doesNotWaitForNotificationsToNodeLostDuringTransition() throws Exception {
    start(5, DEVICE + DB_ON_N2 + "primitive app Dummy\nclone apps app meta notify=true\n");
    cluster.machine("n5").powerOff("power loss");
    cluster.pass(2_000); // n5 is now being fenced, and its stop notifications are still to be sent.
    cluster.machine("n2").powerOff("power loss");
    cluster.pass(20_000);

    assertEquals(1, cluster.actualState().nodesOf("db").size());
  }

  @Test
  void delayedReplicateMessageDoesNotRollBackAcknowledgedChange() throws Exception {
    start(3, DEVICE + DB_ON_N2);
    setBatchLimit("6");
    Message earlier =
        cluster.network().delivery().lastMessageOfType(MemberMessage.Replicate.class).orElseThrow();
    setBatchLimit("7");

    cluster.machine("n2").service().received("n1", earlier);
    cluster.pass(100);

    assertEquals(
        ConfigurationVersion.of(cluster.machine("n1").disk().durable()),
        ConfigurationVersion.of(cluster.machine("n2").disk().durable()));
  }

  @Test
  void flappingMemberDoesNotDeposeLeaderOnBrokerTransport() throws Exception {
    brokers = true;
    start(5, WATCHDOGS + DB_ON_N2);
    cluster.machine("n5").powerOff("power loss");
    for (int i = 0; i < 2; i++) {
      cluster.network().isolate("n4");
      cluster.pass(4_000);
      cluster.network().reconnect("n4");
      for (int ms = 0; ms < 8_000; ms += 100) {
        cluster.pass(100);
        assertTrue(cluster.machine("n1").service().leads(), "n1 was deposed");
      }
    }
  }

  @Test
  void formsQuorumFromMembersOfTwoMinorityPartitions() throws Exception {
    start(5, "property stonith-enabled=false\n" + DB_ON_N2);
    cluster.machine("n5").powerOff("power loss");
    List.of("n1", "n2").forEach(one -> List.of("n3", "n4").forEach(other -> cut(one, other)));
    cluster.pass(20_000);
    assertEquals(Set.of(), cluster.actualState().nodesOf("db"));

    cluster.network().heal("n2"); // The leaders n1 and n3 still cannot reach each other.
    cluster.pass(20_000);

    assertEquals(Set.of("n2"), cluster.actualState().nodesOf("db"));
  }

  @Test
  void endsWatchdogWaitWhenRestartedServiceRejoins() throws Exception {
    start(3, WATCHDOGS + DB_ON_N2);
    cluster.machine("n3").kill();
    cluster.pass(1_500);
    cluster.machine("n3").start();
    cluster.pass(5_000);

    assertTrue(cluster.leader().state().settled());
    assertEquals(Set.of("n2"), cluster.actualState().nodesOf("db"));
  }

  @Test
  void completesManualWatchdogFencingIfHostRebootsQuickly() throws Exception {
    start(3, WATCHDOGS + DB_ON_N2);
    List<Reply> replies = new ArrayList<>();
    cluster.leader().service().ask(new Command.FenceNow("n3", "reboot"), replies::add);
    cluster.pass(3_000);
    cluster.machine("n3").powerOff("watchdog reset");
    cluster.pass(3_000);
    cluster.boot(cluster.machine("n3"));
    cluster.pass(180_000);

    assertInstanceOf(Reply.Done.class, replies.get(0), replies::toString);
    assertEquals(3, cluster.leader().state().members().size());
  }

  @Test
  void ignoresResponseToCommandForwardedBeforeRestart() throws Exception {
    start(3, DEVICE + DB_ON_N2);
    cluster.fencer().setBroken("n3", true);
    SimulatedMachine follower = cluster.machine("n3");
    follower
        .service()
        .ask(new Command.SubmitEvent(new Event.HistoryCleared(null, null, true)), r -> {});
    cluster.pass(100);
    Message response =
        cluster
            .network()
            .delivery()
            .lastMessageOfType(MemberMessage.ForwardResponse.class)
            .orElseThrow();
    follower.kill();
    follower.start();
    cluster.pass(10_000);

    List<Reply> replies = new ArrayList<>();
    follower.service().ask(new Command.RemoveMember("n9"), replies::add);
    follower.service().received("n1", response);
    cluster.pass(100);

    assertInstanceOf(Reply.Refused.class, replies.get(0));
  }

  @Test
  void ignoresDuplicateOfForwardedCommand() throws Exception {
    start(3, DEVICE + DB_ON_N2);
    cluster.machine("n2").service().ask(new Command.FenceNow("n3", "reboot"), reply -> {});
    cluster.pass(100);
    Message command =
        cluster
            .network()
            .delivery()
            .lastMessageOfType(MemberMessage.ForwardRequest.class)
            .orElseThrow();
    cluster.pass(60_000);
    assertEquals(Set.of("n3"), cluster.fencer().drainFencedNodes());

    cluster.machine("n1").service().received("n2", command);
    cluster.pass(10_000);

    assertEquals(Set.of(), cluster.fencer().drainFencedNodes());
  }

  @Test
  void watchdogResetsIdleMemberThatLearnsItWasFenced() throws Exception {
    start(3, WATCHDOGS + DB_ON_N2);
    SimulatedService idle = cluster.machine("n3").service();
    long term = cluster.leader().state().term();

    idle.received("n1", new MemberMessage.FencedInstance(term, "n3", idle.instance()));
    cluster.pass(10_000);

    assertFalse(cluster.machine("n3").isOn(), "the watchdog was disarmed");
  }

  @Test
  void frequentViewChangesDoNotPostponeTheElection() throws Exception {
    start(
        5, DEVICE + "property loss-detection=10s\nprimitive db Dummy\nlocation home db 100: n2\n");
    List.of("n1", "n3", "n4", "n5").forEach(other -> cluster.network().cut(other, "n2"));
    SimulatedMachine crashing = cluster.machine("n1");
    for (int i = 0; i < 10; i++) {
      crashing.kill();
      cluster.pass(1_500);
      crashing.start();
      cluster.pass(1_500);
    }

    assertNotNull(cluster.machine("n3").state().leader());
  }

  @Test
  void doesNotApplyLateFencingConfirmationToRebootedExecutor() throws Exception {
    executors = List.of("x1");
    start(3, DEVICE + DB_ON_N2 + "primitive app Dummy\nlocation edge app 100: x1\n");
    cluster.fencer().setConfirmDelay(20_000);
    cluster.machine("x1").kill();
    cluster.pass(10_000);
    cluster.boot(cluster.machine("x1"));
    cluster.pass(40_000);
    assertEquals(Set.of("x1"), cluster.actualState().nodesOf("app"));

    cluster.fencer().setConfirmDelay(0);
    cluster.network().isolate("x1");
    cluster.pass(20_000);

    assertEquals(List.of(), cluster.actualState().drainViolations());
  }

  /** The fencer is isolated meanwhile, so the next leader admits the target before the result. */
  @Test
  void doesNotApplyInheritedFencingConfirmationToRebootedMember() throws Exception {
    start(5, DEVICE + DB_ON_N2);
    cluster.fencer().setBroken("n1", true);
    cluster.fencer().setConfirmDelay(50_000);
    cluster.leader().service().ask(new Command.FenceNow("n2", "reboot"), reply -> {});
    cluster.pass(3_100);
    cluster.fencer().setConfirmDelay(0);
    cluster.network().isolate("n1");
    cluster.pass(15_000);
    cluster.boot(cluster.machine("n2"));
    cluster.pass(15_000);
    SimulatedService rebooted = cluster.machine("n2").service();
    cluster.network().reconnect("n1");
    cluster.pass(120_000);

    assertTrue(rebooted.responds(), "the rebooted instance was treated as fenced");
    assertEquals(List.of(), cluster.actualState().drainViolations());
    assertEquals(Set.of("n2"), cluster.actualState().nodesOf("db"));
  }

  /** The confirmation causes a probe, which must not release the start that is still waiting. */
  @Test
  void lateFencingConfirmationDoesNotDuplicateADelayedStart() throws Exception {
    start(
        3,
        DEVICE
            + "primitive db Dummy op start interval=0 start-delay=20s\n"
            + "location home db 100: n2\nlocation second db 50: n3\n");
    cluster.fencer().setConfirmDelay(15_000);
    cluster.leader().service().ask(new Command.FenceNow("n2", "reboot"), reply -> {});
    cluster.pass(3_100);
    cluster.boot(cluster.machine("n2"));
    cluster.pass(10_000);
    Element banned = cluster.leader().state().cib().child("configuration").copy();
    banned.child("constraints").child("rsc_location", "id", "home").set("score", "-INFINITY");
    cluster
        .leader()
        .service()
        .ask(new Command.ChangeConfiguration(null, banned, "t", "test"), reply -> {});
    cluster.pass(120_000);

    assertEquals(List.of(), cluster.actualState().drainViolations());
    assertEquals(Set.of("n3"), cluster.actualState().nodesOf("db"));
  }

  /** The executor rejoins in the same term, and is probed while its start is still waiting. */
  @Test
  void probeAfterRejoinDoesNotDuplicateADelayedStart() throws Exception {
    executors = List.of("x1");
    start(
        3,
        DEVICE
            + DB_ON_N2
            + """
            primitive app Dummy op start interval=0 start-delay=60s
            location edge app 100: x1
            location second app 50: n3
            """);
    cluster.fencer().setBroken("x1", true);
    cluster.network().isolate("x1");
    cluster.pass(10_000);
    Element banned = cluster.leader().state().cib().child("configuration").copy();
    banned.child("constraints").child("rsc_location", "id", "edge").set("score", "-INFINITY");
    cluster
        .leader()
        .service()
        .ask(new Command.ChangeConfiguration(null, banned, "t", "test"), reply -> {});
    cluster.network().reconnect("x1");
    cluster.pass(240_000);

    assertEquals(List.of(), cluster.actualState().drainViolations());
    assertEquals(Set.of("n3"), cluster.actualState().nodesOf("app"));
  }

  @Test
  void replacesLeaderThatCannotCommitBecauseItsDiskFails() throws Exception {
    start(3, DEVICE + DB_ON_N2);
    cluster.machine("n1").disk().setFailing(true);
    cut("n1", "n2");
    cluster.pass(10_000);
    cluster.boot(cluster.machine("n2"));
    cluster.pass(60_000);

    assertEquals("n3", cluster.machine("n2").state().leader());
  }

  @Test
  void alternatingCrashLoopsOfTwoNodesDoNotBlockRecovery() throws Exception {
    start(
        5,
        WATCHDOGS
            + DB_ON_N2
            + "primitive app Dummy meta resource-stickiness=1000\nlocation edge app 100: n5\n");
    for (int second = 0; second < 180; second++) {
      for (String name : List.of("n4", "n5")) {
        int phase = (second + (name.equals("n4") ? 2 : 0)) % 4;
        if (phase == 0) {
          cluster.machine(name).powerOff("crash");
        } else if (phase == 2) {
          cluster.boot(cluster.machine(name));
        }
      }
      cluster.pass(1_000);
    }

    assertEquals(1, cluster.actualState().nodesOf("app").size());
  }

  @Test
  void movesResourcesToAndFromAnExecutor() throws Exception {
    executors = List.of("x1");
    start(
        3,
        DEVICE
            + DB_ON_N2
            + "primitive app Dummy\nlocation edge app 100: x1\norder app-first app db\n");

    change(
        new ConfigurationEdit(cluster.leader().state().cib()).move("db", "x1").move("app", "n2"));
    cluster.pass(30_000);

    assertEquals(Set.of("x1"), cluster.actualState().nodesOf("db"));
    assertEquals(Set.of("n2"), cluster.actualState().nodesOf("app"));
  }

  private void setBatchLimit(String value) {
    change(new ConfigurationEdit(cluster.leader().state().cib()).property("batch-limit", value));
  }

  private void change(ConfigurationEdit edit) {
    List<Reply> replies = new ArrayList<>();
    Command change = new Command.ChangeConfiguration(null, edit.result(), "a change", "test");
    cluster.leader().service().ask(change, replies::add);
    cluster.pass(1_000);
    assertInstanceOf(Reply.Done.class, replies.get(0));
  }

  private void start(int size, String configuration) throws Exception {
    List<String> names = IntStream.rangeClosed(1, size).mapToObj(i -> "n" + i).toList();
    String nodes =
        names.stream()
            .map(name -> "node %s: %s\n".formatted(name.substring(1), name))
            .collect(Collectors.joining());
    Element cib = ClusterReader.parse(nodes + configuration, "test", ClusterReader.Status.NONE);
    cib.children("status").forEach(Element::detach);
    cluster =
        new VirtualCluster(
            QuorumCounter.Settings.majorityOf(Set.copyOf(names)),
            PolicySet.builtIn(),
            cib,
            1_767_225_600_000L,
            new RandomChoices.None(TIMING),
            null);
    cluster.addExecutors(executors, 60_000, new RandomChoices.None(TIMING));
    if (brokers) {
      cluster.network().useBrokers();
    }
    cluster.all().forEach(cluster::boot);
    cluster.pass(30_000);
    assertEquals(Set.of("n2"), cluster.actualState().nodesOf("db"));
  }

  private void cut(String one, String other) {
    cluster.network().cut(one, other);
    cluster.network().cut(other, one);
  }
}
