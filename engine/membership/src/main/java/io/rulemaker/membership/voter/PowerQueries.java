package io.rulemaker.membership.voter;

import static java.util.Objects.requireNonNull;

import io.rulemaker.membership.core.NodeTables;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Limits the queries of fence devices: one for each silence, a few at a time, and fewer and fewer
 * for a node that keeps turning out to be on. All times are monotonic, in ms.
 */
final class PowerQueries {
  private static final int MAX_PENDING = 4;

  /** Limits the pause between two queries to eight loss detection times. */
  private static final int MAX_DOUBLINGS = 3;

  private record Query(long sentMs, long pauseMs) {}

  private final Map<String, Query> last = new HashMap<>();
  private final Set<String> pending = new HashSet<>();

  PowerQueries(NodeTables tables) {
    tables.add(last.keySet());
  }

  /** Records a query, and returns true, if one is allowed for a silence that began at a time. */
  boolean tryBegin(String node, long heardMs, long nowMs, long lossDetectionMs) {
    Query previous = last.get(node);
    if (pending.size() >= MAX_PENDING
        || pending.contains(node)
        || (previous != null
            && (previous.sentMs > heardMs || nowMs < previous.sentMs + previous.pauseMs))) {
      return false;
    }
    long maxPauseMs = lossDetectionMs << MAX_DOUBLINGS;
    boolean repeated = previous != null && nowMs < previous.sentMs + 2 * maxPauseMs;
    long pauseMs =
        repeated ? Math.min(maxPauseMs, 2 * requireNonNull(previous).pauseMs) : lossDetectionMs;
    last.put(node, new Query(nowMs, pauseMs));
    return pending.add(node);
  }

  /** Ends a query. Returns true if the node is off, and has been silent since before the query. */
  boolean finish(String node, boolean off, long heardMs) {
    Query query = last.get(node);
    boolean confirmed = pending.remove(node) && off && query != null && heardMs < query.sentMs;
    if (confirmed) {
      last.remove(node);
    }
    return confirmed;
  }
}
