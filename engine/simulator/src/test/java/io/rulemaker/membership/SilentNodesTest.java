package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.membership.MemberInput.MessageReceived;
import io.rulemaker.scheduler.config.LossDetection;
import io.rulemaker.simulator.Watcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the fence device is asked about a silent node, with the default loss detection. */
class SilentNodesTest {
  private static final long LOSS_MS = LossDetection.DEFAULT.ms();
  private static final long FAST_MS = 2_000;

  private final List<String> queried = new ArrayList<>();
  private ScriptedCluster cluster;

  private static String cib(String agent, String home) {
    return ScriptedCluster.cib(true, home)
        .replace("fence_test", agent)
        .replace(
            "</cluster_property_set>",
            "<nvpair id='d' name='loss-detection' value='7s'/></cluster_property_set>");
  }

  private void start(ScriptedCluster created) {
    cluster = created;
    cluster.startAll();
    cluster.settle();

    cluster.detectionMs = LOSS_MS;
    cluster.virtual.watch(
        new Watcher() {
          @Override
          public void wanted(String node, MemberOutput output) {
            if (output instanceof MemberOutput.QueryPower query) {
              queried.add(node + " about " + query.node());
            }
          }
        });
  }

  private void start(String agent, String home) {
    start(new ScriptedCluster(cib(agent, home), "a", "b", "c"));
  }

  /** Returns how long it takes until db runs on another node, in ms. */
  private long failoverMs(String from) {
    long beginMs = cluster.nowMs();
    cluster.until(() -> cluster.nodesOf("db").stream().anyMatch(node -> !node.equals(from)));
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertEquals(from, cluster.fenced.get(0).request().target());
    return cluster.nowMs() - beginMs;
  }

  @ParameterizedTest
  @CsvSource({"a, b", "c, a"})
  void nodeThatIsOffIsFencedAfterOneLease(String node, String asker) {
    start("fence_ipmilan", node);
    cluster.machine(node).powerOff();

    long ms = failoverMs(node);

    assertTrue(ms < FAST_MS, ms + " ms");
    assertEquals(List.of(asker + " about " + node), queried);
  }

  @ParameterizedTest
  @CsvSource({"a", "b"})
  void survivorOfTwoMembersDoesNotWaitForItsTurn(String node) {
    start(new ScriptedCluster(Set.of(TWO_NODE), cib("fence_redfish", node), "a", "b"));
    cluster.machine(node).powerOff();

    long ms = failoverMs(node);

    assertTrue(ms < FAST_MS, ms + " ms");
  }

  @ParameterizedTest
  @CsvSource({"a, e, 3500", "a, b, 5000"})
  void leaderAndFollowerThatAreOffTogetherAreFencedEarly(String leader, String other, long maxMs) {
    start(new ScriptedCluster(cib("fence_ipmilan", leader), "a", "b", "c", "d", "e"));
    cluster.machine(leader).powerOff();
    cluster.machine(other).powerOff();
    long beginMs = cluster.nowMs();

    cluster.until(() -> !cluster.nodesOf("db").isEmpty());

    assertTrue(cluster.nowMs() - beginMs < maxMs, cluster.nowMs() - beginMs + " ms");
  }

  @Test
  void executorThatIsOffIsFencedEarlyAndAHealthyOneIsNotQueried() {
    start("fence_aws", "a");
    ScriptedCluster.Machine executor = cluster.addExecutor("x");
    executor.start();
    cluster.run(30_000);
    assertEquals(List.of(), queried);

    executor.powerOff();
    cluster.run(2_500);

    assertEquals(List.of("x"), cluster.fenced.stream().map(it -> it.request().target()).toList());
  }

  @ParameterizedTest
  @CsvSource({"fence_virsh", "fence_vmware_rest", "fence_azure_arm"})
  void unreliableAgentIsNotAsked(String agent) {
    start(agent, "c");
    cluster.machine("c").powerOff();

    assertTrue(failoverMs("c") >= LOSS_MS);
    assertEquals(List.of(), queried);
  }

  @ParameterizedTest
  @CsvSource({"fence_virsh, true", "fence_ipmilan, false", "fence_ipmilan, typo"})
  void validOptionOverridesTheDefaultOfTheAgent(String agent, String value) {
    String parameters =
        "\"><instance_attributes id='p'><nvpair id='q' name='pcmk_off_detection' value='%s'/></instance_attributes></primitive>";
    String cib = cib(agent, "c").replace(agent + "\"/>", agent + parameters.formatted(value));
    start(new ScriptedCluster(cib, "a", "b", "c"));
    cluster.machine("c").powerOff();

    assertEquals(!value.equals("false"), failoverMs("c") < FAST_MS);
  }

  @ParameterizedTest
  @CsvSource({"a", "c"})
  void pauseOfANodeThatIsOnChangesNothing(String node) {
    start("fence_ipmilan", node);
    cluster.performed.clear();

    cluster.machine(node).pause(true);
    cluster.run(LossDetection.DEFAULT.toleratedMs());
    cluster.machine(node).pause(false);
    cluster.run(30_000);

    assertFalse(queried.isEmpty());
    assertTrue(queried.stream().allMatch(each -> each.endsWith(node)), queried::toString);
    assertEquals(List.of(), cluster.fenced);
    assertEquals(List.of(), cluster.performed);
  }

  @Test
  void flappingNodeIsQueriedLessAndLessOften() {
    start("fence_ipmilan", "c");

    for (int i = 0; i < 100; i++) {
      cluster.machine("c").pause(true);
      cluster.run(2_500);
      cluster.machine("c").pause(false);
      cluster.run(500);
    }

    assertTrue(queried.size() >= 2 && queried.size() <= 8, queried.size() + " queries");
  }

  @Test
  void followerForgetsAReportThatTheBusDoesNotConfirm() {
    start("fence_ipmilan", "a");
    cluster.run(1_000);

    cluster.machine("b").step(new MessageReceived("a", new MemberMessage.PoweredOff("c")));
    assertEquals(Set.of("a", "b"), Set.copyOf(cluster.machine("b").state().members()));
    cluster.run(30_000);

    assertEquals(Set.of("a", "b", "c"), Set.copyOf(cluster.machine("b").state().members()));
  }

  /** Each would otherwise regain quorum through the other, just before its device acts. */
  @Test
  void membersThatFenceThemselvesWithASlowDeviceDoNotTakeTurns() {
    String cib =
        cib("fence_ipmilan", "a")
            .replace(
                "<nvpair id='d'",
                "<nvpair id='q' name='no-quorum-policy' value='suicide'/><nvpair id='d'");
    start(new ScriptedCluster(cib, "a", "b"));
    cluster.fencingMs = 27_000;
    cluster.machine("b").powerOff();

    for (int i = 0; i < 30; i++) {
      cluster.run(10_000);
      cluster.machines.values().stream().filter(it -> !it.up()).forEach(it -> it.start());
    }

    assertEquals(List.of("a"), cluster.fenced.stream().map(it -> it.request().target()).toList());
    assertEquals(1, cluster.nodesOf("db").size());
  }

  @Test
  void wrongAnswerIsNoProof() {
    start("fence_ipmilan", "c");
    cluster.fencingWorks(false);
    cluster.machine("c").pause(true);
    cluster.run(LossDetection.DEFAULT.leaseMs());

    cluster.machine("a").step(new MessageReceived("b", new MemberMessage.PoweredOff("c")));
    cluster.run(1_000);

    assertFalse(cluster.fenced.isEmpty());
    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    cluster.machine("c").pause(false);
    cluster.run(10_000);
    assertEquals(Set.of("a", "b", "c"), Set.copyOf(cluster.machine("a").state().members()));
  }
}
