package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibWriter;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.text.ClusterReader;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a fencing that waits for its device is withdrawn once it is no longer needed. */
class ObsoleteFencingTest {
  private static final String CLUSTER =
      """
      node 1: a
      node 2: b
      node 3: c
      primitive power stonith:fence_power params pcmk_delay_base=40s
      primitive db Dummy op monitor interval=10s
      location home db 100: c
      property stonith-timeout=120s
      """;

  private static final String ONLY_B_FENCES = "location not-a power -inf: a\n";

  private ScriptedCluster cluster;

  private void start(String more, String... nodes) throws CibException {
    Element cib = ClusterReader.parse(CLUSTER + more, "the test", ClusterReader.Status.NONE);
    cib.getOrCreateChild("status");
    cluster = new ScriptedCluster(CibWriter.write(cib), nodes);
    cluster.startAll();
    cluster.settle();
    assertEquals("a", cluster.machine("c").state().leader());
  }

  private void isolateDatabaseNode(String more) throws CibException {
    start(more, "a", "b", "c");
    cluster.partition(List.of("c"), List.of("a", "b"));
    awaitPendingFencing();
  }

  private void awaitPendingFencing() {
    cluster.until(() -> !cluster.machine("a").state().fencings().isEmpty());
    cluster.run(5_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ONLY_B_FENCES})
  void sparesTargetThatHasRejoined(String more) throws CibException {
    isolateDatabaseNode(more);

    cluster.heal();
    cluster.run(120_000);

    assertEquals(Set.of(), fenced(), cluster::describe);
    assertEquals(List.of(), cluster.machine("a").state().fencings());
    assertEquals(Set.of("c"), cluster.nodesOf("db"), cluster::describe);
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
  }

  @Test
  void isolatedLeaderSparesMemberOfNewMajority() throws CibException {
    isolateDatabaseNode("");

    assertOnlyIsolatedFencerIsFenced("a", "b");
  }

  @Test
  void isolatedFollowerSparesMemberOfNewMajority() throws CibException {
    isolateDatabaseNode(ONLY_B_FENCES);

    assertOnlyIsolatedFencerIsFenced("b", "a");
  }

  private void assertOnlyIsolatedFencerIsFenced(String fencer, String other) {
    cluster.heal();
    cluster.partition(List.of(fencer), List.of(other, "c"));
    cluster.run(120_000);

    assertEquals(Set.of(fencer), fenced(), cluster::describe);
  }

  @Test
  void successorFencesTargetThatIsStillLost() throws CibException {
    isolateDatabaseNode("");

    cluster.machine("a").step(new MemberInput.DeciderUnavailable("the test"));
    cluster.run(120_000);

    assertEquals(Set.of("c"), fenced(), cluster::describe);
    assertEquals(1, cluster.nodesOf("db").size(), cluster::describe);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ONLY_B_FENCES})
  void electionsForAnotherMemberDoNotRestartTheDelay(String more) throws CibException {
    start("node 4: d\nnode 5: e\n" + more, "a", "b", "c", "d", "e");
    cluster.machine("c").kill();
    awaitPendingFencing();
    long term = cluster.machine("a").state().term();

    for (int i = 0; i < 4; i++) {
      cluster.partition(List.of("e"), List.of("a", "b", "d"));
      cluster.run(5_000);
      cluster.heal();
      cluster.run(5_000);
    }

    assertTrue(cluster.machine("a").state().term() > term, cluster::describe);
    assertEquals(Set.of("c"), fenced(), cluster::describe);
  }

  @Test
  void sparesTargetThatOperatorHasConfirmedAsDown() throws CibException {
    isolateDatabaseNode("");
    cluster.machine("c").powerOff();

    assertInstanceOf(Reply.Done.class, cluster.machine("a").answer(new Command.ConfirmDown("c")));
    cluster.run(120_000);

    assertEquals(Set.of(), fenced(), cluster::describe);
  }

  @Test
  void fencingOfOperatorOutlastsItsLeader() throws CibException {
    start("", "a", "b", "c");
    cluster.machine("a").ask(new Command.FenceNow("c", "off"));
    awaitPendingFencing();

    cluster.machine("a").step(new MemberInput.DeciderUnavailable("the test"));
    cluster.run(120_000);

    assertEquals(Set.of("c"), fenced(), cluster::describe);
  }

  private Set<String> fenced() {
    return cluster.virtual.fencer().drainFencedNodes();
  }
}
