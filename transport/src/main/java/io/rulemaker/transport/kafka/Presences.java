package io.rulemaker.transport.kafka;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines which nodes are present, from the heartbeats in the presence topic and the brokers'
 * clock: a member that was paused reads them later and judges them as the others did. Time in which
 * no node could write, because brokers were away, does not count as silence, nor does the time that
 * one member then needs longer than another to find the brokers again.
 */
final class Presences {

  /**
   * A heartbeat.
   *
   * @param node name of the sender
   * @param instance tells this instance of the node from others
   * @param rank its seniority, lower is more senior: the offset of the record with which it joined,
   *     so that all agree; negative in that record itself
   * @param leaving whether the node leaves
   * @param executor whether the node has no vote
   * @param after the newest offset that the node knew when it wrote this; shows others whether the
   *     record is a copy from before their own start. It belongs to the presence topic, or to the
   *     executors' topic for an executor that has joined.
   */
  record Presence(
      String node, String instance, long rank, boolean leaving, boolean executor, long after) {}

  private record Seen(String instance, long rank, long atMs) {}

  private int lossDetectionMs;
  private final Map<String, Seen> seen = new HashMap<>();
  private long newestMs;
  private long uncountedMs;
  private long standsStillUntilMs;

  Presences(int lossDetectionMs) {
    this.lossDetectionMs = lossDetectionMs;
  }

  /** Changes the failure timeout. A longer one does not bring back nodes that are already lost. */
  void setLossDetection(int ms) {
    if (ms > lossDetectionMs) {
      long lostAtMs = newestMs - lossDetectionMs;
      seen.replaceAll(
          (node, last) ->
              last.atMs() > lostAtMs
                  ? last
                  : new Seen(last.instance(), last.rank(), newestMs - ms));
    }
    lossDetectionMs = ms;
  }

  /**
   * Takes a heartbeat.
   *
   * @param brokerMs when the broker received it, ms since 1970
   */
  void heard(Presence presence, long offset, long brokerMs) {
    long atMs = count(brokerMs);
    Seen before = seen.get(presence.node());
    if (presence.leaving()) {
      if (before != null && before.instance().equals(presence.instance())) {
        seen.remove(presence.node());
      }
      return;
    }
    long rank = presence.rank() < 0 ? offset : presence.rank();
    // Two heartbeats are too late and do not restore the old rank: one that was under way while its
    // member joined again, and the first one of a paused member that does not know of its loss yet.
    boolean late =
        before != null && before.rank() == rank && atMs - before.atMs() >= lossDetectionMs;
    if (!late && (before == null || before.rank() <= rank)) {
      seen.put(presence.node(), new Seen(presence.instance(), rank, atMs));
    }
  }

  /**
   * Notes the time of a record whose sender is not counted here.
   *
   * @param brokerMs when the broker received it, ms since 1970
   */
  void tick(long brokerMs) {
    count(brokerMs);
  }

  /** Returns whether any node was ever present and did not leave in order. */
  boolean knowsAny() {
    return !seen.isEmpty();
  }

  /**
   * Returns the time of a record without the periods in which no node wrote, and without the first
   * {@code lossDetectionMs} after each.
   */
  private long count(long brokerMs) {
    long atMs = brokerMs - uncountedMs;
    boolean nobodyWrote = newestMs != 0 && atMs - newestMs > lossDetectionMs / 2;
    if (nobodyWrote) {
      standsStillUntilMs = brokerMs + lossDetectionMs;
    }
    if (brokerMs < standsStillUntilMs && atMs > newestMs) {
      uncountedMs += atMs - newestMs;
      atMs = newestMs;
    }
    newestMs = Math.max(newestMs, atMs);
    return atMs;
  }

  /** Returns the nodes that are present, the most senior first. */
  List<String> members() {
    return seen.entrySet().stream()
        .filter(entry -> entry.getValue().atMs() > newestMs - lossDetectionMs)
        .sorted(Comparator.comparingLong(entry -> entry.getValue().rank()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the seniority of a node; negative if it was never seen. */
  long rank(String node) {
    Seen known = seen.get(node);
    return known == null ? -1 : known.rank();
  }

  /** Returns the instance of a node; null if it was never seen. */
  String instance(String node) {
    Seen known = seen.get(node);
    return known == null ? null : known.instance();
  }
}
