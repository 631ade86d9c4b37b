package io.rulemaker.membership.core;

import io.rulemaker.controller.port.ClusterView;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The grace period of nodes that the brokers report as present, but that have not joined the
 * leader. Such a node may be healthy: nodes reconnect at different times after a broker outage, and
 * the failure of one broker blocks the messages of only some nodes.
 *
 * <p>A grace period continues across terms, so that repeated elections cannot prolong it.
 */
public final class ReconnectGrace {
  private final LocalNode self;
  private final Map<String, Long> deadlinesMs = new HashMap<>();
  private final Set<String> seen = new HashSet<>();
  private List<String> present = List.of();
  private boolean isolated;

  /** Until when the nodes that were never seen count as present, in ms. */
  private long unseenUntilMs = Long.MIN_VALUE;

  ReconnectGrace(LocalNode self) {
    this.self = self;
  }

  /** Records the present nodes. The end of an outage restarts every grace period. */
  public void update(ClusterView view) {
    present = view.brokered() ? view.members() : List.of();
    seen.addAll(present);
    if (isolated && !view.cutOff()) {
      deadlinesMs.clear();
      // A service that has started during the outage has no earlier view to continue from.
      unseenUntilMs = self.nowMs() + graceMs();
    }
    isolated = view.cutOff();
  }

  /** Forgets the periods that ended long ago, because their nodes may have joined other leaders. */
  public void beginTerm() {
    long longAgoMs = self.nowMs() - graceMs();
    deadlinesMs.values().removeIf(deadlineMs -> deadlineMs < longAgoMs);
  }

  /**
   * Returns the nodes that are within their grace period, which begins when a node is first found
   * to be both missing and present.
   *
   * @param missing all nodes that may be running resources and have not joined the leader
   */
  public List<String> reconnecting(Collection<String> missing) {
    deadlinesMs.keySet().retainAll(missing);
    List<String> candidates = missing.stream().filter(this::isPresent).toList();
    long deadlineMs = self.nowMs() + graceMs();
    candidates.forEach(node -> deadlinesMs.putIfAbsent(node, deadlineMs));
    return candidates.stream().filter(node -> self.nowMs() < deadlinesMs.get(node)).toList();
  }

  private boolean isPresent(String node) {
    return seen.contains(node) ? present.contains(node) : !isolated && self.nowMs() < unseenUntilMs;
  }

  private long graceMs() {
    return self.lease().timeout().reconnectMs();
  }
}
