package io.rulemaker.membership;

import static io.rulemaker.membership.ScriptedCluster.QuorumOption.TWO_NODE;
import static io.rulemaker.membership.ScriptedCluster.QuorumOption.WAIT_FOR_ALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.port.MemberDocument;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests two-node clusters, in which a single member has quorum once the two members have seen each
 * other. A change acknowledged by one member must not be overwritten by anything that the other
 * member did while partitioned (L-9, L-33).
 */
class TwoNodesTest {

  static ScriptedCluster two(boolean fencing) {
    ScriptedCluster cluster =
        new ScriptedCluster(Set.of(TWO_NODE, WAIT_FOR_ALL), ScriptedCluster.cib(fencing), "a", "b");
    cluster.startAll();
    cluster.settle();
    return cluster;
  }

  static Command change(ScriptedCluster.Machine machine, String id) {
    Element configuration = machine.state().cib().child("configuration").copy();
    configuration
        .getOrCreateChild("tags")
        .add(new Element("tag").set("id", id))
        .add(new Element("obj_ref").set("id", "db"));
    return new Command.ChangeConfiguration(null, configuration, id + " was added", "the test");
  }

  private static boolean has(MemberDocument disk, String id) {
    return ScriptedCluster.text(disk.cib()).contains("\"" + id + "\"");
  }

  /**
   * Regression test: the leader could not record an executor while its peer was unreachable, and
   * did not retry after the peer returned.
   */
  @Test
  void recordsNewExecutorOnceLostPeerReturns() {
    ScriptedCluster cluster = two(true);
    ScriptedCluster.Machine a = cluster.machine("a");
    ScriptedCluster.Machine b = cluster.machine("b");
    ScriptedCluster.Machine x = cluster.addExecutor("x");
    cluster.fencingWorks(false);
    b.kill();
    cluster.run(3_000);
    x.start();
    cluster.run(5_000);
    assertFalse(has(a.disk(), "x"), "b may be changing its own copy");
    a.ask(new Command.AddMembers(List.of(new Command.MemberAddress("c", List.of()))));
    b.start();
    cluster.settle();
    assertTrue(has(b.disk(), "x"), cluster.describe());
  }

  /**
   * Regression test: both members became leader and tried to fence each other, and the fenced
   * member's CIB later took precedence.
   */
  @Test
  void keepsAcknowledgedChangeWhenFencedPeerRejoins() {
    ScriptedCluster cluster = two(true);
    ScriptedCluster.Machine a = cluster.machine("a");
    ScriptedCluster.Machine b = cluster.machine("b");
    long together = b.disk().writtenIn();
    cluster.fencingWorks(false);
    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(3_000);
    assertEquals("a", a.state().leader());
    assertEquals("b", b.state().leader());
    assertEquals(together, b.disk().writtenIn(), "nothing is written before the other is down");
    assertInstanceOf(
        Reply.Refused.class, a.answer(change(a, "mine")), "b may be changing its own copy");
    assertFalse(has(a.disk(), "mine"));
    b.powerOff();
    a.answer(new Command.ConfirmDown("b"));
    assertInstanceOf(Reply.Done.class, a.answer(change(a, "mine")));
    a.powerOff();
    cluster.heal();
    cluster.fencingWorks(true);
    cluster.startAll();
    cluster.settle();
    assertTrue(has(a.disk(), "mine"));
    assertTrue(has(b.disk(), "mine"));
  }

  /**
   * Regression test: on the Kafka transport, both members became candidates before hearing from
   * each other, and then alternated as leader.
   */
  @Test
  @Tag("system")
  void convergesOnOneLeaderDespiteSlowMessagesAndDisks() {
    Random random = new Random(5);
    for (int i = 0; i < 100; i++) {
      ScriptedCluster cluster = two(true);
      cluster.fencingWorks(false);
      cluster.virtual.network().delivery().slowestMs(1 + random.nextInt(120));
      cluster.setDiskLatency(1 + random.nextInt(100));
      cluster.partition(List.of("a"), List.of("b"));
      cluster.run(1_500 + random.nextInt(3_000));
      long before = term(cluster, "b");
      cluster.machine("a").freezeView(true); // b detects the healed link before a does.
      cluster.heal();
      cluster.run(random.nextInt(1_500));
      cluster.machine("a").freezeView(false);
      cluster.run(10_000);
      // Each election raises the term by 64 (see Quorum.nextTerm).
      long elections = (term(cluster, "a") - before) / 64;
      assertTrue(elections <= 10, () -> elections + " elections\n" + cluster.describe());
      assertEquals(cluster.machine("a").state().leader(), cluster.machine("b").state().leader());
    }
  }

  /**
   * Regression test: on the Kafka transport, a member that resumed from a pause became leader
   * although its vote request was rejected.
   */
  @Test
  @Tag("system")
  void followsCurrentLeaderAfterResumingFromPause() {
    Random random = new Random(7);
    for (int i = 0; i < 200; i++) {
      ScriptedCluster cluster = two(false);
      cluster.virtual.network().delivery().slowestMs(1 + random.nextInt(120));
      cluster.setDiskLatency(1 + random.nextInt(100));
      ScriptedCluster.Machine a = cluster.machine("a");
      ScriptedCluster.Machine b = cluster.machine("b");
      a.pause(true);
      cluster.cutOff(true, "a");
      cluster.until(() -> "b".equals(b.state().leader()) && b.state().quorate());
      cluster.run(random.nextInt(5_000));
      a.pause(false);
      cluster.run(random.nextInt(3_000));
      cluster.cutOff(false, "a");
      cluster.run(10_000);
      assertEquals("b", b.state().leader(), cluster::describe);
      assertEquals("b", a.state().leader(), cluster::describe);
    }
  }

  private static long term(ScriptedCluster cluster, String name) {
    return cluster.machine(name).state().term();
  }

  @Test
  void deniesTwoNodeQuorumToMemberWithOutdatedConfiguration() {
    ScriptedCluster cluster = two(true);
    ScriptedCluster.Machine a = cluster.machine("a");
    ScriptedCluster.Machine b = cluster.machine("b");
    b.powerOff();
    cluster.settle();
    assertInstanceOf(Reply.Done.class, a.answer(change(a, "mine")));
    b.start();
    for (int i = 0; i < 5_000 && !"a".equals(b.state().leader()); i++) {
      cluster.run(1);
    }
    b.diskWorks(false); // The configuration is still in flight to b.
    cluster.run(5);
    assertFalse(has(b.disk(), "mine"));
    cluster.partition(List.of("a"), List.of("b"));
    b.diskWorks(true);
    cluster.fencingWorks(false);
    cluster.run(3_000);
    assertEquals("b", b.state().leader(), cluster.describe());
    assertFalse(b.state().quorate(), "b would continue from an outdated configuration");
    assertTrue(a.state().quorate());
  }

  /**
   * Regression test: after the partition healed, the peer's unchanged CIB replaced the change
   * because the peer had rewritten it in a higher term.
   */
  @Test
  void keepsChangeMadeDuringPartitionWhenFencingIsDisabled() {
    ScriptedCluster cluster = two(false);
    ScriptedCluster.Machine a = cluster.machine("a");
    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(3_000);
    assertInstanceOf(Reply.Done.class, a.answer(change(a, "mine")));
    cluster.heal();
    cluster.settle();
    assertTrue(has(a.disk(), "mine"));
    assertTrue(has(cluster.machine("b").disk(), "mine"));
  }

  /**
   * A new member gets no vote while b is down. It must not let the rebooted b skip its wait for a,
   * which has continued alone.
   */
  @Test
  void newMemberDoesNotGiveQuorumToRebootedMember() {
    ScriptedCluster cluster = withThirdMemberWhileSecondIsDown();
    ScriptedCluster.Machine a = cluster.machine("a");
    ScriptedCluster.Machine b = cluster.machine("b");
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(3_000);
    assertInstanceOf(Reply.Done.class, a.answer(change(a, "mine")));
    a.powerOff();
    b.start();
    cluster.fencingWorks(true);
    cluster.run(30_000);
    assertFalse(b.state().quorate(), cluster::describe);

    cluster.heal();
    a.start();
    cluster.settle();
    assertTrue(b.state().quorate(), cluster::describe);
    assertTrue(has(b.disk(), "mine"));
  }

  /** If a has not learned of b's return, it still accepts changes without fencing b. */
  @Test
  void leaderWithoutVoteDoesNotGiveQuorumToRebootedMember() {
    for (int delayMs = 40; delayMs <= 100; delayMs += 15) {
      ScriptedCluster cluster = withLeaderWithoutVote();
      ScriptedCluster.Machine a = cluster.machine("a");
      ScriptedCluster.Machine b = cluster.machine("b");
      assertTrue(a.state().quorate());

      b.start();
      cluster.run(delayMs);
      cluster.partition(List.of("a"), List.of("b", "c"));
      cluster.run(6_000);

      assertFalse(a.state().quorate() && b.state().quorate(), cluster::describe);
    }
  }

  /**
   * A failing disk prevents a's re-election, so a votes for the rebooted b. That vote gives b
   * quorum, even if a never hears from b again.
   */
  @Test
  void memberThatVotedForRebootedPeerFencesItBeforeAcceptingChanges() {
    ScriptedCluster cluster = two(true);
    ScriptedCluster.Machine a = cluster.machine("a");
    ScriptedCluster.Machine b = cluster.machine("b");
    b.powerOff();
    cluster.settle();
    cluster.fencingWorks(false);
    voteForRebootedPeer(cluster);

    cluster.partition(List.of("a"), List.of("b"));
    cluster.run(3_000);
    long request = a.ask(change(a, "early"));
    cluster.run(1_000);

    assertTrue(b.state().quorate());
    assertFalse(a.reply(request) instanceof Reply.Done, cluster::describe);
    b.powerOff();
    a.answer(new Command.ConfirmDown("b"));
    cluster.settle();
    assertInstanceOf(Reply.Done.class, a.answer(change(a, "late")));
  }

  /** The leader defers b's admission during a decision, and discards it when it resigns. */
  @Test
  void rebootedMemberHasNoQuorumAloneBeforeTheLeaderHasRecordedItsReturn() {
    ScriptedCluster cluster = two(true);
    ScriptedCluster.Machine a = cluster.machine("a");
    ScriptedCluster.Machine b = cluster.machine("b");
    b.powerOff();
    cluster.settle();
    cluster.fencingWorks(false);
    a.diskWorks(false);
    a.ask(change(a, "stuck")); // Until it is committed, b cannot be listed as possibly active.
    cluster.virtual.setDecisionDuration(10_000);
    a.ask(new Command.SubmitEvent(new Event.AttributeChanged("a", "master-load", "1")));
    b.start();
    cluster.run(5_000);

    cluster.virtual.setDecisionDuration(0);
    cluster.partition(List.of("a"), List.of("b"));
    a.step(new MemberInput.DeciderUnavailable("the worker process has failed"));
    a.diskWorks(true);

    assertNoChangeWhilePeerIsQuorate(cluster);
  }

  /** Member a has missed the Hello of b's new instance, so the result seems to apply to it. */
  @Test
  void fencingResultOfAnEarlierTermDoesNotCountForRebootedPeer() {
    ScriptedCluster cluster = two(true);
    cluster.virtual.fencer().setConfirmDelay(45_000);
    cluster.machine("b").powerOff();
    cluster.run(3_000);
    cluster.virtual.fencer().setConfirmDelay(0);
    cluster.fencingWorks(false);
    cluster.virtual.network().delivery().losesAll(MemberMessage.Hello.class);
    voteForRebootedPeer(cluster);

    cluster.partition(List.of("a"), List.of("b"));

    assertNoChangeWhilePeerIsQuorate(cluster);
  }

  /** Only a knows that its vote has given b quorum, so c would still consider b down. */
  @Test
  void memberThatVotedForRebootedPeerGivesNoQuorumToLeaderWithoutVote() {
    ScriptedCluster cluster = withThirdMemberWhileSecondIsDown();
    cluster.partition(List.of("a", "b"), List.of("c"));
    voteForRebootedPeer(cluster);

    cluster.heal();
    cluster.partition(List.of("a", "c"), List.of("b"));

    assertNoChangeWhilePeerIsQuorate(cluster);
  }

  /**
   * The voter a may have been fenced by b, which then committed a change. If c wrote in its later
   * term, it would replace that change.
   */
  @Test
  void leaderWithoutVoteWritesNothingIfItsVoterDidNotSurviveFencing() {
    ScriptedCluster cluster = withLeaderWithoutVote();
    ScriptedCluster.Machine c = cluster.machine("c");
    long request = changeDuringFencing(cluster, true);
    cluster.run(5_000);
    assertFalse(has(c.disk(), "late"));
    assertInstanceOf(Reply.Refused.class, c.reply(request));
  }

  @Test
  void leaderWithoutVoteWritesOnceItsVoterHasSurvivedFencing() {
    ScriptedCluster cluster = withLeaderWithoutVote();
    long request = changeDuringFencing(cluster, false);
    cluster.run(1_000);
    assertInstanceOf(Reply.Done.class, cluster.machine("c").reply(request));
  }

  /** Returns a cluster in which c has no vote and leads a, and b is down. */
  private static ScriptedCluster withLeaderWithoutVote() {
    ScriptedCluster cluster = withThirdMemberWhileSecondIsDown();
    ScriptedCluster.Machine a = cluster.machine("a");
    a.kill();
    cluster.run(3_000);
    a.start();
    cluster.run(30_000);
    a.answer(new Command.ConfirmDown("b"));
    cluster.run(5_000);
    assertEquals("c", a.state().leader());
    return cluster;
  }

  /** Confirms the fencing of b to c, and requests a change before c can detect the loss of a. */
  private static long changeDuringFencing(ScriptedCluster cluster, boolean voterIsLost) {
    ScriptedCluster.Machine c = cluster.machine("c");
    if (voterIsLost) {
      cluster.machine("a").powerOff();
    }
    cluster.run(5);
    assertInstanceOf(Reply.Done.class, c.answer(new Command.ConfirmDown("b")));
    assertTrue(c.state().quorate());
    return c.ask(change(c, "late"));
  }

  /** Starts b and lets a vote for it. Returns before a has received b's status. */
  private static void voteForRebootedPeer(ScriptedCluster cluster) {
    ScriptedCluster.Machine a = cluster.machine("a");
    ScriptedCluster.Machine b = cluster.machine("b");
    cluster.partition(List.of("a"), List.of("b"));
    b.start();
    cluster.run(30_000);
    a.diskWorks(false);
    cluster.virtual.network().heal("a", "b");
    cluster.virtual.network().heal("b", "a");
    cluster.after(3_000, () -> a.diskWorks(true));
    for (int ms = 0; ms < 10_000 && !b.state().quorate(); ms++) {
      cluster.run(1);
    }
    assertEquals("b", b.state().leader(), cluster::describe);
  }

  /** A quorate b could fence a, and then overwrite a change that a has acknowledged. */
  private static void assertNoChangeWhilePeerIsQuorate(ScriptedCluster cluster) {
    ScriptedCluster.Machine a = cluster.machine("a");
    cluster.run(20_000);
    long request = a.ask(change(a, "alone"));
    cluster.run(3_000);
    assertFalse(
        cluster.machine("b").state().quorate() && a.reply(request) instanceof Reply.Done,
        cluster::describe);
  }

  @Test
  void thirdMemberThatLeadsWhileItGainsItsVoteEndsTheWaitForAll() {
    ScriptedCluster cluster = withThirdMemberWhileSecondIsDown();
    ScriptedCluster.Machine c = cluster.machine("c");
    cluster.fencingWorks(true);
    cluster.machine("a").powerOff();
    c.powerOff();
    c.start();
    cluster.run(30_000);
    cluster.machine("a").start();
    cluster.machine("b").start();
    cluster.settle();
    assertEquals("c", c.state().leader());

    cluster.machine("b").powerOff();
    cluster.run(30_000);

    assertTrue(c.state().quorate(), cluster::describe);
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
  }

  @Test
  void thirdMemberGetsItsVoteOnlyWhenBothVotersAreConnected() {
    ScriptedCluster cluster = withThirdMemberWhileSecondIsDown();
    ScriptedCluster.Machine a = cluster.machine("a");
    assertEquals("a b", a.disk().cib().get("expected-voters"));

    cluster.machine("b").start();
    cluster.settle();

    assertEquals("a b c", a.disk().cib().get("expected-voters"));
  }

  @Test
  void memberHasNoQuorumAloneWhileRemovedMemberStillRunsResources() {
    ScriptedCluster cluster =
        new ScriptedCluster(Set.of(TWO_NODE), ScriptedCluster.cib(true, "c"), "a", "b");
    ScriptedCluster.Machine a = cluster.machine("a");
    cluster.startAll();
    cluster.settle();
    a.answer(new Command.AddMembers(List.of(new Command.MemberAddress("c", List.of()))));
    cluster.add(cluster.virtual.addMachine("c")).start();
    cluster.settle();
    cluster.stopMs = 15_000;
    assertInstanceOf(Reply.Done.class, a.answer(new Command.RemoveMember("c")));
    cluster.run(2_000);

    cluster.fencingWorks(false);
    cluster.partition(List.of("a", "c"), List.of("b"));
    cluster.run(5_000);

    assertEquals(Set.of("c"), cluster.nodesOf("db"));
    assertFalse(cluster.machine("b").state().quorate(), cluster::describe);
  }

  /** Returns a cluster in which b was fenced, c has no vote, and further fencing fails. */
  private static ScriptedCluster withThirdMemberWhileSecondIsDown() {
    ScriptedCluster cluster = two(true);
    cluster
        .machine("a")
        .answer(new Command.AddMembers(List.of(new Command.MemberAddress("c", List.of()))));
    cluster.machine("b").powerOff();
    cluster.settle();
    cluster.add(cluster.virtual.addMachine("c")).start();
    cluster.settle();
    cluster.fencingWorks(false);
    return cluster;
  }
}
