package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.NearMiss;
import io.rulemaker.scheduler.config.LossDetection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Determines which nodes are present from their heartbeats. Time is measured by a {@link
 * TopicClock}, so a member that was paused and reads the heartbeats late reaches the same result as
 * the other members. A broker outage does not count toward a node's loss detection time, and
 * neither does a grace period for reconnecting afterwards.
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
   * @param duplicates the instances that this member refuses, each with its node
   */
  public record Presence(
      String node,
      String instance,
      long rank,
      boolean leaving,
      boolean executor,
      long after,
      Map<String, String> duplicates) {
    public Presence {
      duplicates = duplicates == null ? Map.of() : Map.copyOf(duplicates);
    }

    /** Returns whether another heartbeat differs only in {@link #after}. */
    boolean isSameStateAs(Presence other) {
      return other.equals(
          new Presence(node, instance, rank, leaving, executor, other.after, duplicates));
    }
  }

  private record Seen(String instance, long rank, long atMs) {}

  /** An instance that has appeared on another host while the incumbent was present. */
  private record Rival(String instance, String incumbent, long sinceMs) {}

  private final Map<String, Rival> rivals = new HashMap<>();
  private int lossDetectionMs;
  private final Map<String, Seen> seen = new HashMap<>();
  private final TopicClock clock;
  private final LongSupplier monotonicMs;

  /** When each node's last heartbeat was written. Unlike the topic's clock, this counts outages. */
  private final Map<String, Long> writtenMs = new HashMap<>();

  /** The executors that have written since the last stamp. Their silence begins at the next one. */
  private final Set<String> undated = new HashSet<>();

  /** When the first heartbeat of each member arrived after it had timed out. */
  private final Map<String, Long> lateSinceMs = new HashMap<>();

  /** Creates a tracker that reads this node's monotonic clock. */
  public PresenceTracker(int lossDetectionMs, LongSupplier monotonicMs) {
    this.lossDetectionMs = lossDetectionMs;
    this.monotonicMs = monotonicMs;
    this.clock = new TopicClock(monotonicMs);
  }

  /** Returns the stamp for this member's next heartbeat in the tracked topic. */
  public long nextStampMs() {
    return clock.nextStampMs();
  }

  /**
   * Changes the loss detection time. Raising it does not revive nodes that have already failed, and
   * a lower one does not apply to the silence that the previous one allowed.
   */
  public void setLossDetectionMs(int ms) {
    long nowMs = clock.elapsedMs();
    long lostAtMs = nowMs - limitMs();
    seen.replaceAll(
        (node, last) -> {
          boolean present = last.atMs() > lostAtMs;
          if (ms > lossDetectionMs && !present) {
            return new Seen(last.instance(), last.rank(), nowMs - KafkaSettings.silenceLimitMs(ms));
          }
          return ms < lossDetectionMs && present
              ? new Seen(last.instance(), last.rank(), nowMs)
              : last;
        });
    lossDetectionMs = ms;
  }

  /**
   * Continues with a new consumer. The topic may have been replaced, in which case all nodes are
   * reconnecting, and their earlier ranks cannot be compared with the new offsets.
   */
  void resume() {
    if (hasKnownNodes()) {
      clock.pause(new LossDetection(lossDetectionMs));
    }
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

  /**
   * Records a heartbeat, and returns the silence that it ends if that was a near miss. The stamp of
   * an executor is ignored.
   */
  public Optional<NearMiss> recordPresence(Presence presence, long offset, long stampMs) {
    if (!presence.executor()) {
      tick(stampMs);
    }
    long atMs = clock.elapsedMs();
    Seen before = seen.get(presence.node());
    if (presence.leaving()) {
      if (before != null && before.instance().equals(presence.instance())) {
        seen.remove(presence.node());
      }
      return Optional.empty();
    }
    long rank = presence.rank() < 0 ? offset : presence.rank();
    if (before != null && isContested(before, presence)) {
      contest(before, presence);
      return Optional.empty();
    }
    if (presence.executor()) {
      undated.add(presence.node());
    }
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
    if ((late && mayStillRejoin(presence.node())) || outdated) {
      return Optional.empty();
    }
    lateSinceMs.remove(presence.node());
    writtenMs.put(presence.node(), clock.writtenMs());
    seen.put(presence.node(), new Seen(presence.instance(), rank, atMs));
    // A local stall cannot contribute, because the silence is measured by the topic's clock.
    return Optional.ofNullable(before)
        .filter(last -> last.instance().equals(presence.instance()))
        .map(last -> new NearMiss(presence.node(), atMs - last.atMs(), 0))
        .filter(miss -> isNearMiss(miss.silentMs(), lossDetectionMs));
  }

  private boolean isContested(Seen incumbent, Presence other) {
    return InstanceNames.areOnDifferentHosts(incumbent.instance(), other.instance())
        && isPresent(incumbent)
        && monotonicMs.getAsLong() - writtenMs.get(other.node()) < limitMs();
  }

  /** Keeps the older of two instances on different hosts, until it leaves or times out. */
  private void contest(Seen incumbent, Presence other) {
    if (other.rank() >= 0 && other.rank() < incumbent.rank()) {
      seen.put(other.node(), new Seen(other.instance(), other.rank(), clock.elapsedMs()));
    } else {
      rivals.putIfAbsent(
          other.node(), new Rival(other.instance(), incumbent.instance(), clock.elapsedMs()));
    }
  }

  /** Returns the instances that an older one has recently outlived, each with its node. */
  public Map<String, String> duplicates() {
    rivals.values().removeIf(rival -> clock.elapsedMs() - rival.sinceMs() > 2 * limitMs());
    Map<String, String> refused = new HashMap<>();
    rivals.forEach(
        (node, rival) -> {
          if (rival.incumbent().equals(instance(node))
              && seen.get(node).atMs() - rival.sinceMs()
                  > new LossDetection(lossDetectionMs).leaseMs()) {
            refused.put(rival.instance(), node);
          }
        });
    return refused;
  }

  private boolean isPresent(Seen node) {
    return node.atMs() > clock.elapsedMs() - limitMs();
  }

  /**
   * Returns whether a member may yet notice that it has timed out. It never does if it uses a
   * longer loss detection time, so it is readmitted with its old rank after one lease.
   */
  private boolean mayStillRejoin(String node) {
    long sinceMs = lateSinceMs.computeIfAbsent(node, name -> clock.elapsedMs());
    return clock.elapsedMs() - sinceMs < new LossDetection(lossDetectionMs).leaseMs();
  }

  /** Advances the clock to the stamp of a member's heartbeat, without tracking its sender. */
  public void tick(long stampMs) {
    clock.advance(stampMs, new LossDetection(lossDetectionMs));
    for (String node : undated) {
      seen.computeIfPresent(
          node, (name, last) -> new Seen(last.instance(), last.rank(), clock.elapsedMs()));
    }
    undated.clear();
  }

  /** Forgets the removed nodes that are no longer present. */
  void forget(Predicate<String> removed) {
    seen.entrySet().removeIf(node -> removed.test(node.getKey()) && !isPresent(node.getValue()));
    writtenMs.keySet().retainAll(seen.keySet());
    lateSinceMs.keySet().retainAll(seen.keySet());
  }

  /** Returns whether any node has been seen that has not left gracefully. */
  boolean hasKnownNodes() {
    return !seen.isEmpty();
  }

  /** Returns the nodes that are present, in join order. */
  public List<String> members() {
    return seen.entrySet().stream()
        .filter(entry -> isPresent(entry.getValue()))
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
