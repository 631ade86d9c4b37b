package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Determines which nodes are present from their heartbeats. Time is measured by broker timestamps,
 * so a member that was paused and reads the heartbeats late reaches the same result as the other
 * members. A broker outage does not count toward a node's loss detection time, and neither does a
 * grace period for reconnecting afterwards.
 */
public final class PresenceTracker {

  /**
   * A heartbeat.
   *
   * @param instance distinguishes this instance of the node from others
   * @param rank the node's position in the join order, lowest first. It is the offset of the node's
   *     join record, and is negative in the join record itself.
   * @param after the latest offset that the node had seen when it wrote this heartbeat. Readers use
   *     it to detect replays of records written before they started reading. The offset refers to
   *     the presence topic, or to the executors' topic for an executor that has joined.
   */
  public record Presence(
      String node, String instance, long rank, boolean leaving, boolean executor, long after) {
    /** Returns whether another heartbeat differs only in {@link #after}. */
    boolean isSameStateAs(Presence other) {
      return other.equals(new Presence(node, instance, rank, leaving, executor, other.after));
    }
  }

  private record Seen(String instance, long rank, long atMs) {}

  private int lossDetectionMs;
  private final Map<String, Seen> seen = new HashMap<>();
  private long newestMs;
  private long excludedTimeMs;
  private long clockPausedUntilMs;
  private boolean resumed;

  public PresenceTracker(int lossDetectionMs) {
    this.lossDetectionMs = lossDetectionMs;
  }

  /** Changes the loss detection time. Raising it does not revive nodes that have already failed. */
  public void setLossDetectionMs(int ms) {
    if (ms > lossDetectionMs) {
      long lostAtMs = newestMs - limitMs();
      seen.replaceAll(
          (node, last) ->
              last.atMs() > lostAtMs
                  ? last
                  : new Seen(
                      last.instance(), last.rank(), newestMs - KafkaSettings.silenceLimitMs(ms)));
    }
    lossDetectionMs = ms;
  }

  /**
   * Continues with a new consumer. The topic may have been replaced, in which case all nodes are
   * reconnecting, and their earlier ranks cannot be compared with the new offsets.
   */
  void resume() {
    resumed = !seen.isEmpty();
    seen.replaceAll((node, last) -> new Seen(last.instance(), -1, last.atMs()));
  }

  private long limitMs() {
    return KafkaSettings.silenceLimitMs(lossDetectionMs);
  }

  /** Returns whether a silence lasted more than half the loss detection time, but ended in time. */
  static boolean isNearMiss(long silentMs, int lossDetectionMs) {
    return silentMs > lossDetectionMs / 2
        && silentMs < KafkaSettings.silenceLimitMs(lossDetectionMs);
  }

  /** Records a heartbeat, and returns the silence that it ends if that was a near miss. */
  public Optional<NearMiss> recordPresence(Presence presence, long offset, long brokerMs) {
    long atMs = advanceClock(brokerMs);
    Seen before = seen.get(presence.node());
    if (presence.leaving()) {
      if (before != null && before.instance().equals(presence.instance())) {
        seen.remove(presence.node());
      }
      return Optional.empty();
    }
    long rank = presence.rank() < 0 ? offset : presence.rank();
    // Ignore heartbeats that would restore an old rank: one that was in flight while its sender
    // rejoined, or one from a paused member that has already timed out and must rejoin. An executor
    // has no seniority to lose, and would never rejoin if it missed a change of the timeout.
    boolean late =
        !presence.executor()
            && before != null
            && before.rank() == rank
            && atMs - before.atMs() >= limitMs();
    // A lower rank in a join record, or of a node that has timed out, comes from a new topic.
    boolean outdated =
        before != null
            && rank < before.rank()
            && presence.rank() >= 0
            && atMs - before.atMs() < limitMs();
    if (late || outdated) {
      return Optional.empty();
    }
    seen.put(presence.node(), new Seen(presence.instance(), rank, atMs));
    // A local stall cannot contribute, because the silence is measured by the brokers' clock.
    return Optional.ofNullable(before)
        .filter(last -> last.instance().equals(presence.instance()))
        .map(last -> new NearMiss(presence.node(), atMs - last.atMs(), 0))
        .filter(miss -> isNearMiss(miss.silentMs(), lossDetectionMs));
  }

  /** Advances the clock to the broker timestamp of a record, without tracking its sender. */
  public void tick(long brokerMs) {
    advanceClock(brokerMs);
  }

  /** Returns whether any node has been seen that has not left gracefully. */
  boolean hasKnownNodes() {
    return !seen.isEmpty();
  }

  /**
   * Converts a broker timestamp to this tracker's clock and returns the result. The clock excludes
   * long gaps in which no node writes, and the time that nodes need to reconnect after each gap.
   */
  private long advanceClock(long brokerMs) {
    long atMs = brokerMs - excludedTimeMs;
    boolean noWrites = newestMs != 0 && atMs - newestMs > lossDetectionMs / 2;
    if (noWrites || resumed) {
      resumed = false;
      clockPausedUntilMs = brokerMs + new LossDetection(lossDetectionMs).reconnectMs();
    }
    if (brokerMs < clockPausedUntilMs && atMs > newestMs) {
      excludedTimeMs += atMs - newestMs;
      atMs = newestMs;
    }
    newestMs = Math.max(newestMs, atMs);
    return atMs;
  }

  /** Returns the nodes that are present, in join order. */
  public List<String> members() {
    return seen.entrySet().stream()
        .filter(entry -> entry.getValue().atMs() > newestMs - limitMs())
        .sorted(Comparator.comparingLong(entry -> entry.getValue().rank()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns a node's rank in the join order; negative if it is unknown. */
  public long rank(String node) {
    Seen known = seen.get(node);
    return known == null ? -1 : known.rank();
  }

  /** Returns the instance of a node; null if it was never seen. */
  public String instance(String node) {
    Seen known = seen.get(node);
    return known == null ? null : known.instance();
  }
}
