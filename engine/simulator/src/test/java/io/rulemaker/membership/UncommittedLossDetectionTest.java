package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.ConfigurationEdit;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a longer loss detection time postpones a reset only once it is committed. */
class UncommittedLossDetectionTest {
  private static final List<String> MAJORITY = List.of("c", "d", "e");

  private ScriptedCluster cluster;

  private void start(String home) {
    cluster = WatchdogClusters.five(home, "no-quorum-policy=freeze", "loss-detection=1s");
    cluster.startAll();
    cluster.settle();
    cluster.run(2_000);
  }

  private void requestLongerTime() {
    Element cib = cluster.machine("a").state().cib();
    ConfigurationEdit edit = new ConfigurationEdit(cib);
    edit.property("loss-detection", "60s");
    cluster.machine("a").ask(Command.ChangeConfiguration.of(cib, edit.result(), "", "operator", 0));
  }

  private void assertFailedOverTo(String node) {
    assertEquals(List.of(), cluster.virtual.actualState().drainViolations());
    assertEquals(Set.of(node), cluster.nodesOf("db"));
  }

  /** The follower becomes a leader without quorum, and uses the change on its own disk. */
  @Test
  void followerThatIsIsolatedWithTheChangeIsResetInTime() {
    start("b");
    cluster.partition(List.of("a", "b"), MAJORITY);
    requestLongerTime();
    cluster.run(300);
    cluster.machine("a").powerOff();

    cluster.run(150_000);

    assertFailedOverTo("c");
  }

  /** A leader with quorum inherits the change, but its successor does not. */
  @ParameterizedTest
  @CsvSource({"a, false, 0", "a, false, 500", "a, true, 500", "b, false, 0", "b, false, 500"})
  void leaderThatIsElectedWithTheChangeIsResetInTime(String home, boolean restarts, long leadsMs) {
    start(home);
    long term = cluster.machine("a").state().term();
    cluster.virtual.network().delivery().losesAll(MemberMessage.Replicate.class);
    requestLongerTime();
    cluster.run(300);
    if (restarts) {
      cluster.machines.values().forEach(ScriptedCluster.Machine::kill);
      cluster.startAll();
    } else {
      cluster.machine("a").step(new MemberInput.Outranked("the test"));
    }
    cluster.until(() -> cluster.machine("e").state().term() > term);
    cluster.run(leadsMs);

    cluster.partition(List.of("a", "b"), MAJORITY);
    cluster.virtual.network().delivery().delivers(MemberMessage.Replicate.class);
    cluster.run(200_000);

    assertFailedOverTo("c");
  }

  @Test
  void newLeaderDoesNotAnnounceTheChange() {
    leaderThatIsElectedWithTheChangeIsResetInTime("a", false, 500);
  }

  /** The change is committed after the wait for b has begun, and d then brings it to b. */
  @Test
  void changeDuringAWatchdogWaitDoesNotPostponeTheReset() {
    start("b");
    cluster.partition(List.of("b"), List.of("a", "c", "d", "e"));
    cluster.run(3_000);
    requestLongerTime();
    cluster.run(500);
    cluster.machine("d").kill();
    cluster.heal();
    cluster.partition(List.of("b", "d"), List.of("a", "c", "e"));
    cluster.machine("d").start();

    cluster.run(200_000);

    assertFailedOverTo("a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "c"})
  void committedChangeToleratesALongerIsolation(String home) {
    start(home);
    requestLongerTime();
    cluster.run(5_000);

    cluster.virtual.network().isolate(home);
    cluster.run(40_000);

    assertTrue(cluster.machine(home).up());
  }
}
