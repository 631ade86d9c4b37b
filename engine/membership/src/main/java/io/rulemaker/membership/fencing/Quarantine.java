package io.rulemaker.membership.fencing;

import io.rulemaker.membership.core.NodeTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a node out of the cluster until its watchdog has reset it. A service that restarts once may
 * rejoin and keep its resources, unless an operator requested the fencing. A service that keeps
 * crashing is quarantined, because each rejoin would cancel the watchdog wait and block recovery.
 */
final class Quarantine {
  /** A second restart within this time, in ms, indicates a crash loop. */
  private static final long CRASH_LOOP_MS = 30 * 60_000L;

  /** When each node last cancelled a wait for its watchdog by restarting its service. */
  private final Map<String, Long> restartedMs = new HashMap<>();

  Quarantine(NodeTables tables) {
    tables.addForTerm(restartedMs.keySet());
  }

  void recordRestart(String node, long nowMs) {
    restartedMs.put(node, nowMs);
  }

  /** Returns whether a node must not join, given the pending watchdog fencings. */
  boolean excludes(String node, List<PendingFencing> waits, long nowMs) {
    Long lastMs = restartedMs.get(node);
    if (lastMs != null && nowMs - lastMs < CRASH_LOOP_MS) {
      // Exclude the node while any watchdog fencing is pending, not only its own. Otherwise two
      // crashing nodes could keep interrupting each other's fencing.
      return !waits.isEmpty();
    }
    return waits.stream().anyMatch(wait -> wait.target().equals(node) && wait.client != null);
  }
}
