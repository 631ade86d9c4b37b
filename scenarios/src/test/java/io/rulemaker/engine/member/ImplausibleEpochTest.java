package io.rulemaker.engine.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.engine.member.WitnessMessage.AskVote;
import io.rulemaker.engine.member.WitnessMessage.VoteAnswer;
import io.rulemaker.engine.member.voter.Witness;
import io.rulemaker.engine.port.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that no message can exhaust the range of epochs. */
class ImplausibleEpochTest {
  private static final long HUGE = (1L << 50) - 100;

  @Test
  void ignoresImplausibleEpochInAnyMessageFromAnySender() {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    SampleMessages samples = new SampleMessages("c", HUGE, cluster.machine("a").state().cib());
    for (Class<?> kind : MemberMessage.class.getPermittedSubclasses()) {
      if (kind != MemberMessage.Forward.class) {
        sendFromAll(cluster, samples.of(kind));
      }
    }
    DocumentOrder document = new DocumentOrder(0, HUGE, 1, 0);
    sendFromAll(cluster, new MemberMessage.Hello("c#1", HUGE, null, null));
    sendFromAll(cluster, new MemberMessage.Deny(1, HUGE, null, "no"));
    sendFromAll(cluster, new MemberMessage.Claim(1, document, 0, 0));
    VoteAnswer answer = new VoteAnswer("w", 1, 0, null, HUGE, null, 0, document);
    cluster.machines.values().forEach(each -> each.step(new MemberInput.WitnessAnswered(answer)));
    assertSurvivesElections(cluster, 1L << 20);
  }

  @Test
  void preventsExecutorFromRaisingEpochIncrementally() {
    ScriptedCluster cluster = ExecutorNodeTest.cluster(true);
    for (int bits = 30; bits < 50; bits++) {
      Message attend = new MemberMessage.Attend(1L << bits, "x#1", 0, 0, List.of());
      cluster
          .machine(cluster.machine("a").state().leader())
          .step(new MemberInput.Heard("x", attend));
      cluster.run(ScriptedCluster.LEASE_MS);
    }
    assertSurvivesElections(cluster, 1L << 33);
  }

  @Test
  void doesNotPersistImplausibleEpochOnWitness() {
    Witness witness = new Witness(Witness.WitnessState.blank("w"), 0);
    DocumentOrder document = new DocumentOrder(0, HUGE, 1, 0);
    witness.answer(new AskVote("a", HUGE, 1_000, DocumentOrder.OLDEST, null, 0), 0, ballot -> {});
    witness.answer(new AskVote("a", 64, 1_000, document, document, 0), 0, ballot -> {});
    assertEquals(Witness.WitnessState.blank("w"), witness.ballot());
  }

  private static void sendFromAll(ScriptedCluster cluster, Message message) {
    for (String sender : List.of("a", "b", "c", "x")) {
      cluster.machines.values().forEach(each -> each.step(new MemberInput.Heard(sender, message)));
    }
  }

  private static void assertSurvivesElections(ScriptedCluster cluster, long maxEpoch) {
    cluster.run(5 * ScriptedCluster.LEASE_MS);
    cluster.machine(cluster.machine("a").state().leader()).kill();
    cluster.run(5 * ScriptedCluster.LEASE_MS);
    cluster.machines.values().stream().filter(each -> !each.up()).forEach(each -> each.start());
    cluster.settle();
    assertEquals(1, cluster.placesOf("db").size(), cluster.describe());
    cluster.machines.forEach(
        (name, machine) ->
            assertTrue(
                machine.disk().promised() < maxEpoch,
                name + " promised " + machine.disk().promised()));
  }
}
