package io.rulemaker.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.scheduler.status.RecordedEvent;
import io.rulemaker.scheduler.status.RecordedEvent.Type;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that all members have the same event history, regardless of which one is the leader. */
class EventReplicationTest {
  private final ScriptedCluster cluster = ScriptedCluster.three(false);

  @Test
  void keepsTheHistoryOfTheMajorityAfterAPartition() {
    List<RecordedEvent> before = history("a");
    cluster.partition(List.of("a"), List.of("b", "c"));
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    assertEquals(List.of("b", "c"), nodes("a", Type.NODE_LOST));
    cluster.heal();
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    cluster.settle();
    assertEquals(List.of("a"), nodes("a", Type.NODE_LOST));
    assertEquals(List.of("a", "a", "b", "c"), nodes("a", Type.NODE_JOINED));
    assertEquals(before, history("a").subList(0, before.size()));
    assertEquals(history("a"), history("b"));
    assertEquals(history("a"), history("c"));
  }

  @Test
  void trimsTheHistoryOnAllMembersToTheConfiguredLimit() {
    cluster.partition(List.of("c"), List.of("a", "b"));
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    cluster.heal();
    cluster.run(10 * ScriptedCluster.LEASE_MS);
    cluster.settle();
    assertEquals(List.of("a", "b", "c", "c"), nodes("b", Type.NODE_JOINED));

    cluster.setProperty("event-history-max", "0");
    cluster.settle();
    assertEquals(List.of("a", "b", "c"), nodes("a", Type.NODE_JOINED));
    assertEquals(history("a"), history("b"));
    assertEquals(history("a"), history("c"));
  }

  private List<RecordedEvent> history(String member) {
    return RecordedEvent.in(cluster.machine(member).state().cib());
  }

  private List<String> nodes(String member, Type type) {
    return history(member).stream()
        .filter(entry -> entry.type() == type)
        .map(RecordedEvent::node)
        .sorted()
        .toList();
  }
}
