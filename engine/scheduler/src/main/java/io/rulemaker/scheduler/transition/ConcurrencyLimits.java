package io.rulemaker.scheduler.transition;

import io.rulemaker.cib.value.Task;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the total number of concurrent actions, the actions per node, and the migrations per node
 * (L-13).
 */
public final class ConcurrencyLimits {
  /** The default limit on concurrent actions per node. */
  private static final int DEFAULT_NODE_JOBS = 8;

  private int batch;
  private int nodeJobs;
  private int migrations;
  private final Map<String, Integer> jobsByNode = new HashMap<>();
  private final Map<String, Integer> migrationsByNode = new HashMap<>();
  private int total;

  /**
   * Creates the limits.
   *
   * @param batch {@code batch-limit}; 0 or less means no limit
   * @param nodeJobs {@code node-action-limit}; 0 means the default, and a negative value no limit
   * @param migrations {@code migration-limit}; 0 or less means no limit
   */
  public ConcurrencyLimits(int batch, int nodeJobs, int migrations) {
    this.batch = batch <= 0 ? Integer.MAX_VALUE : batch;
    this.nodeJobs = nodeJobs == 0 ? DEFAULT_NODE_JOBS : nodeJobs < 0 ? Integer.MAX_VALUE : nodeJobs;
    this.migrations = migrations <= 0 ? Integer.MAX_VALUE : migrations;
  }

  /** Adopts other limits, against which the running actions continue to count. */
  public void changeTo(ConcurrencyLimits other) {
    batch = other.batch;
    nodeJobs = other.nodeJobs;
    migrations = other.migrations;
  }

  /** Returns whether an action must wait for the batch limit or for the limit of its node. */
  boolean isFullFor(GraphAction action) {
    // A fencing puts no load on a node, and every recovery waits for it.
    return !action.isFencing()
        && (total >= batch || jobsByNode.getOrDefault(action.node(), 0) >= nodeJobs);
  }

  /** Names the limit that keeps an action from starting; null if there is none. */
  public String reachedBy(GraphAction action) {
    if (isFullFor(action)) {
      return total >= batch ? "batch-limit" : "node-action-limit";
    }
    return isMigration(action)
            && (migrationsByNode.getOrDefault(action.meta().get("migrate_source"), 0) >= migrations
                || migrationsByNode.getOrDefault(action.meta().get("migrate_target"), 0)
                    >= migrations)
        ? "migration-limit"
        : null;
  }

  /** Counts an action that is already running. The peer is null except in a live migration. */
  public void occupy(String node, String peer) {
    total++;
    add(jobsByNode, node, 1);
    if (peer != null) {
      add(migrationsByNode, node, 1);
      add(migrationsByNode, peer, 1);
    }
  }

  /** Acquires a slot for an action. Returns false if a concurrency limit has been reached. */
  boolean take(GraphAction action) {
    if (reachedBy(action) != null) {
      return false;
    }
    change(action, 1);
    return true;
  }

  void release(GraphAction action) {
    change(action, -1);
  }

  private void change(GraphAction action, int by) {
    total += by;
    add(jobsByNode, action.node(), by);
    if (isMigration(action)) {
      add(migrationsByNode, action.meta().get("migrate_source"), by);
      add(migrationsByNode, action.meta().get("migrate_target"), by);
    }
  }

  private static boolean isMigration(GraphAction action) {
    return action.is(Task.MIGRATE_TO) || action.is(Task.MIGRATE_FROM);
  }

  private static void add(Map<String, Integer> counts, String node, int by) {
    if (node != null) {
      counts.merge(node, by, Integer::sum);
      counts.remove(node, 0);
    }
  }
}
