package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Observation;
import io.rulemaker.scheduler.model.Role;

/**
 * Interprets live migrations, whose two halves are recorded on different nodes: {@code migrate_to}
 * in the source's history and {@code migrate_from} in the target's. Either history may also contain
 * later operations (02 §8.2).
 */
final class MigrationHistory {
  private static final int UNKNOWN_RESULT = 193;
  private static final int NOT_RUNNING = 7;
  private static final int OK = 0;

  private final Cluster cluster;
  private final Activation activation;
  private final HistoryIndex index;

  MigrationHistory(Cluster cluster, Activation activation) {
    this.cluster = cluster;
    this.activation = activation;
    this.index = new HistoryIndex(cluster);
  }

  /**
   * The source and target node names of a migration. {@code of} returns null if the entry does not
   * belong to the given node.
   */
  private record Route(String source, String target) {
    static Route of(OperationEntry entry, Node node, boolean departure) {
      String source = entry.xml().get("migrate_source");
      String target = entry.xml().get("migrate_target");
      if (source == null || target == null) {
        return null;
      }
      String here = departure ? source : target;
      return here.equalsIgnoreCase(node.name) ? new Route(source, target) : null;
    }
  }

  /** Applies a successful {@code migrate_to} (ST-37). */
  void applyMigrateTo(ResourceHistory history, OperationEntry departure) {
    Route route = Route.of(departure, history.node, true);
    if (route == null) {
      return;
    }
    String id = history.resource.id;
    OperationEntry arrival =
        index.only(
            id,
            route.target,
            e -> isMigration(e, Task.MIGRATE_FROM, "migrate_source", route.source));
    boolean movedOn = hasStateChangedSince(id, route.source, departure);
    boolean targetChanged = hasNewerState(id, route.target, departure, arrival, false);
    if (movedOn && (arrival != null || targetChanged)) {
      return;
    }
    if (arrival != null && arrival.ended(OK)) {
      // The migration completed; only the stop on the source is still outstanding.
      history.setRole(Role.STOPPED);
      history.resource.seen.addDanglingSource(history.node);
      return;
    }
    history.setRole(Role.STARTED);
    Node target = cluster.nodes.named(route.target);
    boolean activeThere = !targetChanged && target != null && target.online();
    if (arrival != null && !arrival.pending()) {
      if (activeThere) {
        activation.activate(history.resource, target, true);
      } else {
        disallowMigration(history);
      }
      return;
    }
    if (target != null && target.online() && unknown(id, route.target)) {
      return;
    }
    if (activeThere) {
      activation.activate(history.resource, target, false);
      recordPartialMigration(history.resource.seen, cluster.nodes.named(route.source), target);
    } else if (!movedOn) {
      disallowMigration(history);
    }
  }

  private static void recordPartialMigration(Observation seen, Node source, Node target) {
    if (source != null && source.online()) {
      seen.migrate(source, target);
    }
  }

  private static void disallowMigration(ResourceHistory history) {
    history.resource.seen.fail(true);
    history.resource.seen.disallowMigration();
  }

  /** Applies a failed {@code migrate_to} (ST-38). */
  void applyFailedMigrateTo(ResourceHistory history, OperationEntry departure) {
    Route route = Route.of(departure, history.node, true);
    if (route == null) {
      return;
    }
    history.setRole(Role.STARTED);
    String id = history.resource.id;
    OperationEntry arrival =
        index.only(
            id,
            route.target,
            e -> isMigration(e, Task.MIGRATE_FROM, "migrate_source", route.source) && e.ended(OK));
    if (!unknown(id, route.target) && !hasNewerState(id, route.target, departure, arrival, false)) {
      Node target = cluster.nodes.named(route.target);
      if (target != null && target.online()) {
        activation.activate(history.resource, target, false);
      }
    } else if (!hasStateChangedSince(id, route.source, departure)) {
      history.resource.seen.addDanglingSource(history.node);
    }
  }

  /** Applies a failed {@code migrate_from} (ST-39). */
  void applyFailedMigrateFrom(ResourceHistory history, OperationEntry arrival) {
    Route route = Route.of(arrival, history.node, false);
    if (route == null) {
      return;
    }
    history.setRole(Role.STARTED);
    String id = history.resource.id;
    OperationEntry departure =
        index.only(
            id,
            route.source,
            e -> isMigration(e, Task.MIGRATE_TO, "migrate_target", route.target) && e.ended(OK));
    if (!unknown(id, route.source) && !hasNewerState(id, route.source, departure, arrival, true)) {
      Node source = cluster.nodes.named(route.source);
      if (source != null && source.online()) {
        activation.activate(history.resource, source, true);
      }
    }
  }

  private static boolean isMigration(
      OperationEntry entry, Task task, String attribute, String peer) {
    return entry.is(task) && peer.equals(entry.xml().get(attribute));
  }

  /**
   * Returns whether the resource was started, stopped or migrated on a node after the given
   * operation.
   */
  private boolean hasStateChangedSince(String id, String node, OperationEntry since) {
    for (OperationEntry entry : index.operations(id, node)) {
      boolean moves =
          switch (entry.task()) {
            case START, STOP, MIGRATE_TO, MIGRATE_FROM -> true;
            default -> false;
          };
      if (moves && entry.xml() != since.xml() && OperationOrder.newer(entry, since)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the node's only monitor entry found the resource stopped after the given
   * operation.
   */
  private boolean wasFoundStoppedAfter(String id, String node, OperationEntry since) {
    OperationEntry monitor = index.only(id, node, entry -> entry.is(Task.MONITOR));
    return monitor != null && monitor.ended(NOT_RUNNING) && OperationOrder.newer(monitor, since);
  }

  /**
   * Returns whether a node's history has a state that is newer than the migration.
   *
   * @param atSource whether the node is the source of the migration
   */
  private boolean hasNewerState(
      String id, String node, OperationEntry departure, OperationEntry arrival, boolean atSource) {
    OperationEntry since = arrival;
    if (departure != null && (arrival == null || atSource)) {
      since = departure;
    }
    return hasStateChangedSince(id, node, since) || wasFoundStoppedAfter(id, node, since);
  }

  /** Returns whether the resource has no definite result recorded on a node. */
  private boolean unknown(String id, String node) {
    for (OperationEntry entry : index.operations(id, node)) {
      if (entry.exitCode() != UNKNOWN_RESULT) {
        return false;
      }
    }
    return true;
  }
}
