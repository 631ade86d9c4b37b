package io.rulemaker.membership.fencing;

import io.rulemaker.controller.port.FencingRequest;
import io.rulemaker.membership.core.NodeTables;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The calls of fence devices whose agent was killed or whose fencer was lost. The device may still
 * act, and nobody will report it. A rebooted target that joined before then would be lost and
 * fenced again, so it stays out for a time, which doubles until it exceeds the device's delay.
 */
final class UnansweredCalls {
  /** How long after the exclusion a further unanswered call counts as a repetition, in ms. */
  private static final long REPETITION_MS = 30 * 60_000L;

  private static final int MAX_DOUBLINGS = 6;

  /** One in so many retries gets more time. The others notice a repaired device sooner. */
  private static final int RETRIES_PER_LONG_TIMEOUT = 4;

  private static final int GROWING_TIMEOUTS = 3;

  private static final class Target {
    @Nullable String instance;
    long untilMs;
    int doublings;
    int timeouts;

    /** Whether a later instance has asked to join since the last call. */
    boolean returned;
  }

  private final Map<String, Target> targets = new HashMap<>();

  /** The number of unfencings in a row that had no answer, by node. */
  private final Map<String, Integer> unfencings = new HashMap<>();

  UnansweredCalls(NodeTables tables) {
    tables.addForTerm(unfencings.keySet());
  }

  /** Records that the current fencer of a fencing has abandoned a call. */
  void add(PendingFencing fencing, long nowMs) {
    targets.values().removeIf(target -> nowMs - target.untilMs > REPETITION_MS);
    Target target = targets.computeIfAbsent(fencing.target(), node -> new Target());
    target.doublings = Math.min(MAX_DOUBLINGS, target.doublings + (target.returned ? 1 : 0));
    target.returned = fencing.returnedInstance != null;
    target.instance = fencing.targetInstance;
    target.untilMs = nowMs + (fencing.request().timeoutMs() << target.doublings);
    target.timeouts++;
  }

  void addUnfencing(String node) {
    unfencings.merge(node, 1, Integer::sum);
  }

  void recordUnfenced(String node) {
    unfencings.remove(node);
  }

  /** Records that a device has answered in time, so that its delay needs no longer exclusion. */
  void recordSuccess(String node) {
    Target target = targets.get(node);
    if (target != null) {
      target.timeouts = 0;
      target.doublings = 0;
    }
  }

  void recordJoinRequest(String node, String instance) {
    find(node).ifPresent(target -> target.returned |= !instance.equals(target.instance));
  }

  /** Returns whether a service instance must stay out. The one that was targeted may rejoin. */
  boolean excludes(String node, String instance, long nowMs) {
    return find(node).filter(it -> nowMs < it.untilMs && !instance.equals(it.instance)).isPresent();
  }

  /** Returns whether an unanswered call may still act on a node, whichever instance runs there. */
  boolean mayAct(String node, long nowMs) {
    return find(node).filter(target -> nowMs < target.untilMs).isPresent();
  }

  /** Returns whether a node has been back between two calls without an answer. */
  boolean isRepeated(String node) {
    return find(node).filter(target -> target.doublings > 0).isPresent();
  }

  /** Returns whether a node has rebooted, and is waiting for the end of its exclusion. */
  boolean isWaiting(String node, long nowMs) {
    return find(node).filter(target -> nowMs < target.untilMs && target.returned).isPresent();
  }

  /** Returns the end of a node's exclusion, but at least the given time; in ms. */
  long excludedUntilMs(String node, long earliestMs) {
    return find(node).map(target -> Math.max(target.untilMs, earliestMs)).orElse(earliestMs);
  }

  /**
   * Returns by how much to multiply the timeout of the next call, in case the device is only slow.
   * The factor grows at first. A device that never answers then gets short calls again.
   */
  int timeoutFactor(FencingRequest request) {
    int timeouts = timeoutsOf(request);
    int longCalls = timeouts / RETRIES_PER_LONG_TIMEOUT;
    if (timeouts % RETRIES_PER_LONG_TIMEOUT != 1) {
      return 1;
    }
    return longCalls < GROWING_TIMEOUTS ? 2 << longCalls : 2;
  }

  /** Returns whether the last call of this leader for the same request had no answer. */
  boolean hasCounted(FencingRequest request) {
    return timeoutsOf(request) > 0;
  }

  private int timeoutsOf(FencingRequest request) {
    return request.unfences()
        ? unfencings.getOrDefault(request.target(), 0)
        : find(request.target()).map(target -> target.timeouts).orElse(0);
  }

  private Optional<Target> find(String node) {
    return Optional.ofNullable(targets.get(node));
  }
}
