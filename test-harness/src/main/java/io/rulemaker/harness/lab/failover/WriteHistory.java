package io.rulemaker.harness.lab.failover;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records the writes that servers have acknowledged, and checks them for loss and concurrent
 * writers. Uses only client observations, never the cluster status. Thread-safe; all times are in
 * ms on one monotonic clock.
 */
final class WriteHistory {
  /**
   * An acknowledged write.
   *
   * @param host the host that the client was connected to
   * @param server identifies one run of the server process on that host
   */
  record Write(long id, String host, String server, long sentMs, long acknowledgedMs) {}

  /**
   * A period in which a server process is known to have accepted writes. The period starts when the
   * first write was acknowledged, and ends when the last acknowledged write was sent.
   */
  record WriterPeriod(String host, long fromMs, long toMs) {}

  private final AtomicLong ids = new AtomicLong();
  private final List<Write> writes = new ArrayList<>();

  /** Returns the current time in ms on the monotonic clock used for all writes. */
  static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }

  long nextId() {
    return ids.incrementAndGet();
  }

  synchronized void add(Write write) {
    writes.add(write);
  }

  /** Returns the writes to the given hosts so far, ordered by acknowledgement time. */
  synchronized List<Write> to(List<String> hosts) {
    return writes.stream()
        .filter(write -> hosts.contains(write.host()))
        .sorted(Comparator.comparingLong(Write::acknowledgedMs))
        .toList();
  }

  /** Returns the writer period of each server process on the given hosts, oldest first. */
  List<WriterPeriod> writerPeriods(List<String> hosts) {
    Map<String, WriterPeriod> writerPeriods = new LinkedHashMap<>();
    for (Write write : to(hosts)) {
      writerPeriods.merge(
          write.host() + " " + write.server(),
          new WriterPeriod(write.host(), write.acknowledgedMs(), write.sentMs()),
          (first, next) -> new WriterPeriod(first.host(), first.fromMs(), next.toMs()));
    }
    return List.copyOf(writerPeriods.values());
  }

  /** Describes each case in which a server accepted a write after another had taken over. */
  List<String> findConcurrentWriters(List<String> hosts) {
    List<String> violations = new ArrayList<>();
    List<WriterPeriod> writerPeriods = writerPeriods(hosts);
    for (int i = 0; i < writerPeriods.size(); i++) {
      WriterPeriod earlier = writerPeriods.get(i);
      for (WriterPeriod later : writerPeriods.subList(i + 1, writerPeriods.size())) {
        if (earlier.toMs() > later.fromMs()) {
          violations.add(
              "%s accepted a write %d ms after %s had taken over"
                  .formatted(earlier.host(), earlier.toMs() - later.fromMs(), later.host()));
        }
      }
    }
    return violations;
  }

  /** Returns the ids of the writes that are missing from the storage. */
  static List<Long> lost(List<Write> acknowledged, Set<Long> stored) {
    return acknowledged.stream().map(Write::id).filter(id -> !stored.contains(id)).toList();
  }

  /** Returns the longest gap between writes acknowledged by the given hosts within a period. */
  long longestOutageMs(List<String> hosts, long fromMs, long toMs) {
    long longest = 0;
    long previous = fromMs;
    for (Write write : to(hosts)) {
      if (write.acknowledgedMs() >= fromMs && write.acknowledgedMs() <= toMs) {
        longest = Math.max(longest, write.acknowledgedMs() - previous);
        previous = write.acknowledgedMs();
      }
    }
    return Math.max(longest, toMs - previous);
  }

  /**
   * Returns whether one of these hosts has acknowledged a write that was sent after the given time.
   */
  boolean isServingSince(List<String> hosts, long sinceMs) {
    return to(hosts).stream().anyMatch(write -> write.sentMs() > sinceMs);
  }
}
