package io.rulemaker.membership.core;

import io.rulemaker.scheduler.config.LossDetection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The tables in which a member's components keep something for each node. It deletes the entries of
 * removed nodes from all of them at once, which leaves what a restart of the service would.
 */
public final class NodeTables {
  /** How long a removed node is remembered. No lease or wait for a node lasts longer. */
  public static final long RETENTION_MS = LossDetection.MAX_MS;

  public static final long SWEEP_INTERVAL_MS = 60_000;

  private final List<Set<String>> ofMember = new ArrayList<>();
  private final List<Set<String>> ofTerm = new ArrayList<>();
  private final Map<String, Long> removedSinceMs = new HashMap<>();
  private long nextSweepMs = Long.MIN_VALUE;

  /** Adds a set of node names, or the keys of a map, that lasts as long as the member. */
  public void add(Set<String> nodes) {
    ofMember.add(nodes);
  }

  /** Adds a table of the current leadership. */
  public void addForTerm(Set<String> nodes) {
    ofTerm.add(nodes);
  }

  public void endTerm() {
    ofTerm.clear();
  }

  /** Restarts the retention of a node, because it has sent a message. */
  public void recordMessage(String node) {
    removedSinceMs.remove(node);
  }

  /**
   * Deletes the entries of nodes that have not existed for {@link #RETENTION_MS}, if it is time.
   */
  public void sweep(long nowMs, Supplier<Set<String>> existing) {
    if (nowMs < nextSweepMs) {
      return;
    }
    nextSweepMs = nowMs + SWEEP_INTERVAL_MS;
    Set<String> removed = new HashSet<>();
    tables().forEach(removed::addAll);
    removed.removeAll(existing.get());
    removedSinceMs.keySet().retainAll(removed);
    for (String node : removed) {
      if (nowMs - removedSinceMs.computeIfAbsent(node, any -> nowMs) >= RETENTION_MS) {
        tables().forEach(table -> table.remove(node));
        removedSinceMs.remove(node);
      }
    }
  }

  private Stream<Set<String>> tables() {
    return Stream.concat(ofMember.stream(), ofTerm.stream());
  }
}
