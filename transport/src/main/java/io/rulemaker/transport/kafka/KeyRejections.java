package io.rulemaker.transport.kafka;

import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.transport.identity.NodeIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Finds the members that cannot be used because of a key. Only one thread may call it. */
final class KeyRejections {
  private final NodeIdentity identity;
  private final LongSupplier monotonicMs;

  /** When the heartbeats of a member first and last failed authentication, in monotonic ms. */
  private record Period(long firstMs, long lastMs) {}

  private final Map<String, Period> rejected = new HashMap<>();

  private final Map<String, Long> sinceWallMs = new HashMap<>();

  KeyRejections(NodeIdentity identity, LongSupplier monotonicMs) {
    this.monotonicMs = monotonicMs;
    this.identity = identity;
  }

  /** Records a heartbeat that was not authentic. Anyone may have written its sender's name. */
  void reject(String sender) {
    if (identity.isMember(sender) && !sender.equals(identity.node())) {
      long nowMs = monotonicMs.getAsLong();
      rejected.merge(
          sender, new Period(nowMs, nowMs), (earlier, now) -> new Period(earlier.firstMs(), nowMs));
    }
  }

  /** Returns a link for each member that rejects this node, or is absent because it is rejected. */
  List<PeerLink> links(List<String> present, KafkaSettings settings) {
    // A rejected member tries to join only once per loss detection time.
    long recentMs = monotonicMs.getAsLong() - 2L * settings.lossDetectionMs();
    rejected
        .entrySet()
        .removeIf(it -> it.getValue().lastMs() < recentMs || present.contains(it.getKey()));
    Map<String, String> reasons = new TreeMap<>();
    rejected.forEach(
        (member, period) -> {
          // Until then, an announcement of a renewed key may be on its way.
          if (period.lastMs() - period.firstMs() > settings.lossDetectionMs() / 2) {
            reasons.put(member, identity.whyUnknown(member));
          }
        });
    if (identity.isOutdated()) {
      identity.list().entries().keySet().stream()
          .filter(name -> identity.isMember(name) && !name.equals(identity.node()))
          .forEach(member -> reasons.put(member, identity.whyRejected()));
    }
    sinceWallMs.keySet().retainAll(reasons.keySet());
    return reasons.entrySet().stream()
        .map(each -> link(each.getKey(), each.getValue(), settings))
        .toList();
  }

  private PeerLink link(String member, String reason, KafkaSettings settings) {
    long sinceMs = sinceWallMs.computeIfAbsent(member, any -> System.currentTimeMillis());
    return new PeerLink(member, 0, settings.brokers(), false, sinceMs, PeerLink.REJECTED + reason);
  }
}
