package io.rulemaker.membership.core;

import io.rulemaker.controller.port.ClusterView;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * The grace period of nodes that the bus reports as present, but that have not joined the leader.
 * Such a node may be healthy. An election is shorter than the loss detection time, so a member may
 * miss it during a disturbance. With Kafka, nodes also reconnect at different times after a broker
 * outage, and the failure of one broker blocks the messages of only some nodes.
 *
 * <p>A grace period continues across terms, so that repeated elections cannot prolong it.
 */
public final class ReconnectGrace {
  private final LocalNode self;
  private final Map<String, Long> deadlinesMs = new HashMap<>();

  /** Until when each member that missed an election may still vote, in ms. */
  private final Map<String, Long> voteDeadlinesMs = new TreeMap<>();

  private final Set<String> seen = new HashSet<>();
  private Set<String> present = Set.of();
  private boolean brokered;

  /** A service that is starting cannot know whether an outage has just ended. */
  private boolean isolated = true;

  /** Until when the nodes that were never seen count as present, in ms. */
  private long unseenUntilMs = Long.MIN_VALUE;

  /** Until when this member waits for the brokers to return, in ms; empty while it reaches them. */
  private OptionalLong isolationDeadlineMs = OptionalLong.empty();

  ReconnectGrace(LocalNode self) {
    this.self = self;
    List.of(seen, deadlinesMs.keySet(), voteDeadlinesMs.keySet()).forEach(self.tables()::add);
  }

  /** Records the present nodes. The end of an outage restarts every grace period. */
  public void update(ClusterView view) {
    present = new HashSet<>(view.members());
    brokered = view.brokered();
    seen.addAll(present);
    if (isolated && !view.cutOff()) {
      deadlinesMs.clear();
      // A service that has just started has no earlier view to continue from.
      unseenUntilMs = self.nowMs() + graceMs();
    }
    isolated = view.cutOff();
    long deadlineMs = self.nowMs() + self.lease().timeout().isolationGraceMs();
    isolationDeadlineMs =
        isolated ? OptionalLong.of(isolationDeadlineMs.orElse(deadlineMs)) : OptionalLong.empty();
  }

  /** Returns whether this member is isolated, but must not apply no-quorum-policy yet. */
  public boolean awaitsBrokers() {
    return self.nowMs() < isolationDeadlineMs.orElse(Long.MIN_VALUE);
  }

  /** Ends the grace periods of the members that have joined this member's leader. */
  public void recordJoined(Collection<String> followers) {
    followers.forEach(deadlinesMs::remove);
  }

  /** Records that a connected leader has exceeded the response timeout, and gets no more time. */
  public void recordHang(String member) {
    voteDeadlinesMs.put(member, self.nowMs());
  }

  /**
   * Begins the grace period of the members that missed an election. Forgets the periods that ended
   * long ago, because their nodes may have joined other leaders.
   *
   * @param late the connected members that have not voted
   * @param electionMs the monotonic time at which the election began
   */
  public void beginTerm(List<String> late, long electionMs) {
    long longAgoMs = self.nowMs() - graceMs();
    deadlinesMs.values().removeIf(deadlineMs -> deadlineMs < longAgoMs);
    voteDeadlinesMs.values().removeIf(deadlineMs -> deadlineMs < longAgoMs);
    late.forEach(node -> voteDeadlinesMs.putIfAbsent(node, electionMs + self.responseTimeoutMs()));
  }

  /** Returns the connected members that missed an election and are within their grace period. */
  public List<String> lateVoters() {
    return voteDeadlinesMs.entrySet().stream()
        .filter(late -> present.contains(late.getKey()) && self.nowMs() < late.getValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the nodes that may be waiting for a broker. Their grace period begins when they are
   * first found to be both missing and present.
   *
   * @param missing all nodes that may be running resources and have not joined the leader
   */
  public List<String> reconnecting(Collection<String> missing) {
    if (!brokered) {
      return List.of();
    }
    deadlinesMs.keySet().retainAll(new HashSet<>(missing));

    long deadlineMs = self.nowMs() + self.lease().timeout().unresponsiveGraceMs();
    return missing.stream()
        .filter(this::isPresent)
        .filter(node -> self.nowMs() < deadlinesMs.computeIfAbsent(node, it -> deadlineMs))
        .toList();
  }

  private boolean isPresent(String node) {
    return seen.contains(node) ? present.contains(node) : !isolated && self.nowMs() < unseenUntilMs;
  }

  private long graceMs() {
    return self.lease().timeout().reconnectMs();
  }
}
