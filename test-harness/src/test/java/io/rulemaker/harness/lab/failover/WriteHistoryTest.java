package io.rulemaker.harness.lab.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.rulemaker.harness.lab.failover.WriteHistory.Write;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WriteHistoryTest {
  private static final List<String> HOSTS = List.of("a", "b");

  private final WriteHistory history = new WriteHistory();

  private void write(String host, String server, long sentMs, long acknowledgedMs) {
    history.add(new Write(history.nextId(), host, server, sentMs, acknowledgedMs));
  }

  @Test
  void reportsConcurrentWritersIfOldServerAcceptsWriteAfterTakeover() {
    write("a", "first", 0, 10);
    write("b", "first", 100, 110);
    write("a", "first", 150, 160);

    assertEquals(
        List.of("a accepted a write 40 ms after b had taken over"),
        history.findConcurrentWriters(HOSTS));
  }

  @Test
  void doesNotReportDelayedAcknowledgementAsSecondWriter() {
    write("a", "first", 0, 10);
    write("a", "first", 20, 500);
    write("b", "first", 100, 110);

    assertEquals(List.of(), history.findConcurrentWriters(HOSTS));
  }

  @Test
  void doesNotReportFailbackToRestartedServerAsSecondWriter() {
    write("a", "first", 0, 10);
    write("b", "first", 100, 110);
    write("a", "second", 150, 160);

    assertEquals(List.of(), history.findConcurrentWriters(HOSTS));
  }

  @Test
  void reportsAcknowledgedWriteMissingFromStorageAsLost() {
    write("a", "first", 0, 10);
    write("a", "first", 20, 30);

    assertEquals(List.of(2L), WriteHistory.lost(history.to(HOSTS), Set.of(1L, 3L)));
  }

  @Test
  void measuresOutageAsLongestGapWithinPeriod() {
    write("a", "first", 0, 10);
    write("a", "first", 990, 1_000);
    write("b", "first", 1_290, 1_300);

    assertEquals(300, history.longestOutageMs(HOSTS, 900, 1_400));
    assertEquals(700, history.longestOutageMs(HOSTS, 900, 2_000));
  }
}
