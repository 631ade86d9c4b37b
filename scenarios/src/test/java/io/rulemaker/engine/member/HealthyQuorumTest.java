package io.rulemaker.engine.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.QuorumCounter;
import io.rulemaker.engine.text.ClusterReader;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scenarios.virtual.RandomChoices;
import io.rulemaker.scenarios.virtual.SimulatedMachine;
import io.rulemaker.scenarios.virtual.Timing;
import io.rulemaker.scenarios.virtual.VirtualCluster;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A faulty member neither harms the healthy members nor keeps them from providing service. */
class HealthyQuorumTest {
  private static final String DEVICE = "primitive power stonith:fence_lab\n";
  private static final String WATCHDOGS = "property stonith-watchdog-timeout=10s\n";
  private static final String DB_ON_N2 = "primitive db Dummy\nlocation home db 100: n2\n";

  private VirtualCluster cluster;

  @Test
  void leaderWhoseLinkFailsDoesNotFenceTheFirstFollowerItLoses() throws Exception {
    start(3, DEVICE + DB_ON_N2);
    assertEquals("n1", cluster.leader().name());
    cut("n1", "n2");
    cluster.pass(300);
    cut("n1", "n3");
    cluster.pass(30_000);

    assertEquals(Set.of("n1"), cluster.fencer().takeFenced());
    assertEquals(Set.of("n2"), cluster.world().nodesOf("db"));
  }

  @Test
  void followerThatNoticesTheLeadersFailureLateIsNotFenced() throws Exception {
    start(5, DEVICE + DB_ON_N2);
    cluster.network().unaware("n2", true); // its lease expires before its view changes
    List.of("n2", "n3", "n4").forEach(follower -> cut("n1", follower));
    cluster.pass(700);
    cut("n1", "n5");
    cluster.pass(30_000);

    assertEquals(Set.of("n1"), cluster.fencer().takeFenced());
  }

  @Test
  void leaderThatReceivesNothingDoesNotStopTheResourcesOfItsLastFollower() throws Exception {
    start(5, DEVICE + DB_ON_N2);
    List.of("n3", "n4", "n5").forEach(follower -> cluster.network().cut(follower, "n1"));
    cluster.pass(300);
    cluster.network().cut("n2", "n1");

    for (int ms = 0; ms < 30_000; ms += 100) {
      cluster.pass(100);
      assertEquals(Set.of("n2"), cluster.world().nodesOf("db"));
    }
  }

  @Test
  void crashLoopDoesNotVoidEveryWatchdogWait() throws Exception {
    start(5, WATCHDOGS + DB_ON_N2);
    SimulatedMachine crashing = cluster.machine("n5");
    cluster.machine("n2").powerOff("power loss");
    for (int i = 0; i < 12; i++) {
      crashing.kill();
      cluster.pass(4_000);
      crashing.start();
      cluster.pass(1_000);
    }

    assertEquals(1, cluster.world().nodesOf("db").size());
    assertEquals(List.of(), cluster.world().takeViolations());
  }

  @Test
  void notificationsDoNotWaitForANodeThatWasLostMeanwhile() throws Exception {
    start(5, DEVICE + DB_ON_N2 + "primitive app Dummy\nclone apps app meta notify=true\n");
    cluster.machine("n5").powerOff("power loss");
    cluster.pass(2_000); // n5 is being fenced; the notifications of its stop follow
    cluster.machine("n2").powerOff("power loss");
    cluster.pass(20_000);

    assertEquals(1, cluster.world().nodesOf("db").size());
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
            new QuorumCounter.Settings(Set.copyOf(names), false, false, false, null),
            PolicySet.builtIn(),
            cib,
            1_767_225_600_000L,
            new RandomChoices.None(new Timing(1_000, 100, 3_000, 500, -1)),
            null);
    cluster.all().forEach(cluster::boot);
    cluster.pass(30_000);
    assertEquals(Set.of("n2"), cluster.world().nodesOf("db"));
  }

  private void cut(String one, String other) {
    cluster.network().cut(one, other);
    cluster.network().cut(other, one);
  }
}
