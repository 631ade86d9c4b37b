package io.rulemaker.membership.core;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** When this member last heard from each node. All times are monotonic, in ms. */
public final class Contacts {
  private final LocalNode self;
  private final MemberView view;
  private final Map<String, Long> heardMs = new HashMap<>();
  private final Set<String> off = new HashSet<>();

  /** When this member last led. Before this instance started, anything may have happened. */
  private long ledMs = Long.MIN_VALUE;

  /** When a leader last reported that it is fencing this member; null if it no longer does. */
  private @Nullable Long targetedMs;

  Contacts(LocalNode self, MemberView view) {
    this.self = self;
    this.view = view;
    self.tables().add(heardMs.keySet());
    self.tables().add(off);
  }

  /** Records the role of this member. Call at the beginning and at the end of every step. */
  public void recordRole(boolean leads) {
    ledMs = leads || ledMs == Long.MIN_VALUE ? self.nowMs() : ledMs;
  }

  public void recordMessage(String sender) {
    heardMs.put(sender, self.nowMs());
    off.remove(sender);
    self.tables().recordMessage(sender);
  }

  /** Records whether another member's heartbeat names this one as a fencing target. */
  public void recordTargeted(boolean targeted) {
    targetedMs = targeted ? self.nowMs() : null;
  }

  /** Returns whether the last heartbeat named this member as a target, at most this long ago. */
  public boolean wasTargetedWithin(long ms) {
    return targetedMs != null && self.nowMs() - targetedMs < ms;
  }

  /** Records that a node is lost early, because its fence device reports that it is off. */
  public void recordOff(String node) {
    off.add(node);
  }

  /** Returns for how long those of some nodes that were lost early have been silent. */
  public Map<String, Long> earlyLossesMs(List<String> nodes) {
    Map<String, Long> silences = new TreeMap<>();
    for (String node : nodes) {
      if (off.contains(node) && self.nowMs() - heardMs(node) < self.lossDetectionMs()) {
        silences.put(node, self.nowMs() - heardMs(node));
      }
    }
    return silences;
  }

  /** Returns the time of a node's last message, or else that of the start of this instance. */
  public long heardMs(String node) {
    return heardMs.getOrDefault(node, self.startedMs());
  }

  /**
   * Returns for how long each other node has been silent, except the connected executors. The entry
   * of this member is the time for which it has not led.
   */
  public Map<String, Long> silencesMs() {
    Map<String, Long> silences = new TreeMap<>();
    heardMs.forEach((node, ms) -> silences.put(node, self.nowMs() - ms));
    view.executors().forEach(silences::remove);
    silences.put(self.name(), self.nowMs() - ledMs);
    return silences;
  }
}
