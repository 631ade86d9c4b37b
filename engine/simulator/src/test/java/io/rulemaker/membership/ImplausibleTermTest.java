package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.membership.voter.Witness;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that no message can exhaust the range of terms. */
class ImplausibleTermTest {
  private static final long HUGE = (1L << 50) - 100;

  @Test
  void ignoresImplausibleTermInAnyMessageFromAnySender() {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    SampleMessages samples = new SampleMessages("c", HUGE, cluster.machine("a").state().cib());
    for (Class<?> kind : MemberMessage.class.getPermittedSubclasses()) {
      if (kind != MemberMessage.ForwardRequest.class) {
        sendFromAll(cluster, samples.of(kind));
      }
    }
    ConfigurationVersion document = new ConfigurationVersion(0, HUGE, 1, 0);
    sendFromAll(cluster, new MemberMessage.Hello("c#1", HUGE, ConfigurationVersion.OLDEST, null));
    sendFromAll(cluster, new MemberMessage.VoteRejection(1, HUGE, null, "no"));
    sendFromAll(cluster, new MemberMessage.VoteRequest(1, document, null));
    WitnessVoteResponse answer =
        new WitnessVoteResponse("w", 1, 0, null, HUGE, null, 0, document, null, 0);
    cluster.machines.values().forEach(each -> each.step(new MemberInput.WitnessResponded(answer)));
    assertSurvivesElections(cluster, 1L << 20);
  }

  @Test
  void preventsExecutorFromRaisingTermIncrementally() {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    for (int bits = 30; bits < 50; bits++) {
      Message registration =
          new MemberMessage.RegisterExecutor(
              1L << bits, "x#1", false, 0, List.of(), List.of(), List.of());
      cluster
          .machine(cluster.machine("a").state().leader())
          .step(new MemberInput.MessageReceived("x", registration));
      cluster.run(ScriptedCluster.LEASE_MS);
    }
    assertSurvivesElections(cluster, 1L << 33);
  }

  @Test
  void doesNotPersistImplausibleTermOnWitness() {
    Witness witness = new Witness(Witness.WitnessState.blank("w"), 0);
    ConfigurationVersion document = new ConfigurationVersion(0, HUGE, 1, 0);
    witness.response(
        new WitnessVoteRequest("a", HUGE, 1_000, ConfigurationVersion.OLDEST, null, 0, null),
        0,
        ballot -> {});
    witness.response(
        new WitnessVoteRequest("a", 64, 1_000, document, document, 0, null), 0, ballot -> {});
    assertEquals(Witness.WitnessState.blank("w"), witness.ballot());
  }

  private static void sendFromAll(ScriptedCluster cluster, Message message) {
    for (String sender : List.of("a", "b", "c", "x")) {
      cluster
          .machines
          .values()
          .forEach(each -> each.step(new MemberInput.MessageReceived(sender, message)));
    }
  }

  private static void assertSurvivesElections(ScriptedCluster cluster, long maxTerm) {
    cluster.run(5 * ScriptedCluster.LEASE_MS);
    cluster.machine(cluster.machine("a").state().leader()).kill();
    cluster.run(5 * ScriptedCluster.LEASE_MS);
    cluster.machines.values().stream().filter(each -> !each.up()).forEach(each -> each.start());
    cluster.settle();

    cluster.machines.forEach(
        (name, machine) ->
            assertTrue(
                machine.disk().promised() < maxTerm,
                name
                    + " adopted an implausible term. Does TermFilter.highestTermIn cover every message?"));
    assertEquals(1, cluster.nodesOf("db").size(), cluster.describe());
  }
}
