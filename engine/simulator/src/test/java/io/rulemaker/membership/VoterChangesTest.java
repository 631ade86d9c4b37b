package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Event;
import io.rulemaker.controller.QuorumCounter.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests lowering and restoring the expected votes (L-33). */
class VoterChangesTest {
  private static final long WINDOW_MS = 10_000;

  private static ScriptedCluster cluster(boolean breaker, boolean downscale, String... names) {
    Map<String, Integer> votes = new LinkedHashMap<>();
    for (String name : names) {
      votes.put(name, 1);
    }
    long window = downscale ? 0 : WINDOW_MS;
    ScriptedCluster cluster =
        new ScriptedCluster(
            new Settings(
                votes,
                /* twoNode= */ false,
                /* waitForAll= */ false,
                breaker,
                null,
                window,
                downscale),
            ScriptedCluster.cib(false));
    cluster.startAll();
    cluster.settle();
    return cluster;
  }

  private static boolean isQuorate(ScriptedCluster cluster, String node) {
    return cluster.machine(node).state().quorate();
  }

  private static String voters(ScriptedCluster cluster, String node) {
    return cluster.machine(node).disk().cib().get("expected-voters");
  }

  @Test
  void keepsQuorumWhileMembersFailOneAtATime() {
    ScriptedCluster cluster =
        cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c", "d");
    for (String lost : List.of("d", "c")) {
      cluster.machine(lost).powerOff();
      cluster.run(WINDOW_MS + 2_000);
      assertTrue(isQuorate(cluster, "a"), cluster.describe());
    }
    assertEquals("a b", voters(cluster, "a"));
    cluster.machine("b").powerOff();
    cluster.run(WINDOW_MS + 2_000);
    assertFalse(isQuorate(cluster, "a"), "one of two is no majority");
  }

  /** The writable members are no quorum, but every quorum of the unchanged voters includes one. */
  @ParameterizedTest
  @CsvSource({"a b c, 2, a", "a b c d, 1, a b", "a b c d, 1, b d"})
  void voterChangeIsRevertedWithoutTheFailedDisks(String names, int votesOfA, String unwritable) {
    Map<String, Integer> votes = new LinkedHashMap<>();
    List.of(names.split(" ")).forEach(name -> votes.put(name, name.equals("a") ? votesOfA : 1));
    Settings settings = new Settings(votes, false, false, false, null, WINDOW_MS, false);
    ScriptedCluster cluster = new ScriptedCluster(settings, ScriptedCluster.cib(false));
    cluster.startAll();
    cluster.settle();
    cluster.machine("c").powerOff();
    cluster.run(WINDOW_MS / 2);
    List.of(unwritable.split(" ")).forEach(name -> cluster.machine(name).diskWorks(false));

    assertCommitsAfterReturnOfC(cluster);
  }

  /** Two voters would need the failed disk for every commit, beginning with that change. */
  @ParameterizedTest
  @CsvSource({"a, true", "b, true", "a, false", "b, false"})
  void voterChangeThatNeedsAFailedDiskBlocksNoOtherChange(String unwritable, boolean known) {
    ScriptedCluster cluster = cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c");
    cluster.machine(unwritable).diskWorks(false);
    if (known) {
      cluster.setProperty("cluster-delay", "30s");
    }
    cluster.machine("c").powerOff();

    assertCommitsAfterReturnOfC(cluster);
  }

  private static void assertCommitsAfterReturnOfC(ScriptedCluster cluster) {
    cluster.run(2 * WINDOW_MS);
    cluster.machine("c").start();
    cluster.run(2 * WINDOW_MS);

    Element same = cluster.machine("a").state().cib().child("configuration");
    long request =
        cluster.machine("a").ask(new Command.ChangeConfiguration(null, same, "", "test"));
    cluster.run(WINDOW_MS);

    assertInstanceOf(Reply.Done.class, cluster.machine("a").reply(request));
    assertFalse(isChangingVoters(cluster.machine("c")));
  }

  @Test
  void keepsQuorumOnLastMemberWithTieBreaker() {
    ScriptedCluster cluster = cluster(/* breaker= */ true, /* downscale= */ false, "a", "b", "c");
    for (String lost : List.of("c", "b")) {
      cluster.machine(lost).powerOff();
      cluster.run(WINDOW_MS + 2_000);
    }
    assertTrue(isQuorate(cluster, "a"), cluster.describe());
    assertEquals("a", voters(cluster, "a"));
  }

  @Test
  void keepsExpectedVotesUntilLastManStandingWindowHasPassed() {
    ScriptedCluster cluster =
        cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c", "d");
    cluster.machine("d").powerOff();
    cluster.run(WINDOW_MS / 2);
    cluster.machine("c").powerOff();
    cluster.settle();
    assertFalse(isQuorate(cluster, "a"), "two of four votes are no majority");
  }

  @Test
  void restoresVoteOfRejoiningMember() {
    ScriptedCluster cluster = cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c");
    cluster.machine("c").powerOff();
    cluster.run(WINDOW_MS + 2_000);
    assertEquals("a b", voters(cluster, "a"));
    cluster.machine("c").start();
    cluster.settle();
    assertEquals("a b c", voters(cluster, "c"));
    cluster.machine("b").powerOff();
    cluster.settle();
    assertTrue(isQuorate(cluster, "a"), cluster.describe());
  }

  @Test
  void describesSecondStepOfVoterChangeAsItsCompletion() {
    ScriptedCluster cluster = cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c");
    cluster.machine("c").powerOff();
    cluster.run(WINDOW_MS + 2_000);
    assertEquals(
        "completed a voter change", cluster.machine("a").disk().cib().get("update-reason"));
  }

  @Test
  void newLeaderReplicatesFirstStepOfVoterChangeBeforeItWritesSecond() {
    ScriptedCluster cluster = cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c");
    ScriptedCluster.Machine a = cluster.machine("a");
    ScriptedCluster.Machine b = cluster.machine("b");
    cluster.machine("c").powerOff();
    cluster.run(WINDOW_MS - 1_000);
    b.diskWorks(false);
    cluster.until(() -> isChangingVoters(a));
    b.powerOff();
    b.diskWorks(true);
    assertFalse(isChangingVoters(b));

    // The decision defers the admission of b, but not the periodic tasks of the new leader.
    cluster.virtual.setDecisionDuration(WINDOW_MS);
    a.kill();
    a.start();
    cluster.until(() -> "a".equals(a.state().leader()));
    cluster.setDiskLatency(50);
    b.start();
    cluster.until(() -> isChangingVoters(b) || !isChangingVoters(a));

    assertTrue(isChangingVoters(a), "the second step waits until a quorum has stored the first");
    cluster.until(() -> !isChangingVoters(b));
    assertEquals("a b", voters(cluster, "b"));
  }

  private static boolean isChangingVoters(ScriptedCluster.Machine machine) {
    return machine.disk().cib().get("expected-voters-before") != null;
  }

  @Test
  void keepsSingleQuoratePartitionWhenSomeMembersMissVoterChange() {
    ScriptedCluster cluster =
        cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c", "d", "e");
    cluster.partition(List.of("a", "b", "c"), List.of("d", "e"));
    cluster.run(WINDOW_MS + 2_000);
    assertEquals("a b c", voters(cluster, "a"));
    cluster.heal();
    cluster.partition(List.of("a", "b"), List.of("c", "d", "e"));
    cluster.run(100);
    cluster.settle();
    boolean one = isQuorate(cluster, "a");
    boolean other = isQuorate(cluster, "d");
    assertTrue(one ^ other, "exactly one partition is quorate: " + cluster.describe());
  }

  @Test
  void rebootedMemberRemembersVoterChange() {
    ScriptedCluster cluster =
        cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c", "d", "e");
    cluster.partition(List.of("a", "b", "c"), List.of("d", "e"));
    cluster.run(WINDOW_MS + 2_000);
    cluster.machine("c").powerOff();
    cluster.settle();
    assertTrue(isQuorate(cluster, "a"), "two of three votes are a majority");
    cluster.heal();
    cluster.partition(List.of("a", "b"), List.of("c", "d", "e"));
    cluster.machine("c").start();
    cluster.settle();
    assertTrue(isQuorate(cluster, "a"), cluster.describe());
    assertFalse(isQuorate(cluster, "d"), "c knows that d and e are no longer voters");
  }

  @Test
  void lowersExpectedVotesOnGracefulLeaveWithAllowDownscale() {
    ScriptedCluster cluster = cluster(/* breaker= */ false, /* downscale= */ true, "a", "b", "c");
    for (String leaver : List.of("c", "b")) {
      ScriptedCluster.Machine machine = cluster.machine(leaver);
      machine.answer(new Command.SubmitEvent(new Event.ShutdownRequested(leaver)));
      cluster.until(() -> machine.left != null);
      cluster.settle();
      assertTrue(isQuorate(cluster, "a"), cluster.describe());
    }
    assertEquals("a", voters(cluster, "a"));
  }

  /**
   * Regression test: the leaving member waited forever for a voter change that the connected
   * members could not commit.
   */
  @Test
  void allowsShutdownEvenIfVoterChangeCannotBeCommitted() {
    ScriptedCluster cluster = cluster(/* breaker= */ false, /* downscale= */ true, "a", "b", "c");
    cluster.machine("c").powerOff();
    cluster.settle();
    ScriptedCluster.Machine b = cluster.machine("b");
    b.answer(new Command.SubmitEvent(new Event.ShutdownRequested("b")));
    cluster.until(() -> b.left != null);
    assertTrue(b.left.startsWith("clean"), b.left);
    cluster.settle();
    assertFalse(isQuorate(cluster, "a"), "one of three votes is no majority");
  }

  /**
   * Regression test: b failed before persisting the voter change, which could then never be
   * committed.
   */
  @Test
  void abandonsVoterChangeThatCanNoLongerCommit() {
    ScriptedCluster cluster = cluster(/* breaker= */ false, /* downscale= */ false, "a", "b", "c");
    cluster.machine("c").powerOff();
    cluster.until(() -> cluster.machine("a").state().members().size() == 2);
    cluster.machine("b").diskWorks(false);
    cluster.until(() -> "a b".equals(voters(cluster, "a")));
    cluster.machine("b").powerOff();
    cluster.machine("c").start();
    cluster.until(() -> isQuorate(cluster, "c"));
    cluster.settle();
    assertEquals("a b c", voters(cluster, "a"));
    assertEquals("a b c", voters(cluster, "c"));
  }
}
