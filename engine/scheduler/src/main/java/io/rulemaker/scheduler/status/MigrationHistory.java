package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedMigration;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Observation.Departure;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Interprets live migrations, whose two halves are recorded on different nodes: {@code migrate_to}
 * on the source and {@code migrate_from} on the target. Either may be followed by later operations
 * (chapter 02 §8.2).
 */
final class MigrationHistory {
  private static final Set<Task> STATE_CHANGES =
      EnumSet.of(Task.START, Task.STOP, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  private final Cluster cluster;
  private final HistoryIndex index;
  private final List<ResourceHistory> unfencedTargets = new ArrayList<>();

  MigrationHistory(Cluster cluster) {
    this.cluster = cluster;
    this.index = HistoryIndex.of(cluster);
  }

  /**
   * Returns the histories of the nodes on which an interrupted migration may have left a resource
   * active, and on which it is not marked as active yet (ST-37a). Call this method after all nodes
   * have been read. Without fencing, a disconnected node is not read and runs nothing.
   */
  List<ResourceHistory> unconfirmedArrivals() {
    return unfencedTargets.stream()
        .filter(target -> target.node.historyRead())
        .filter(target -> !target.resource.seen.activeOn.contains(target.node))
        .toList();
  }

  /** The names of the source and target nodes of a migration. */
  private record Route(String source, String target) {
    /**
     * Returns the route recorded in a migration entry, or null if the route is incomplete or does
     * not match {@code node}.
     *
     * @param departure true if {@code node} must be the source, false if it must be the target
     */
    static Route of(OperationEntry entry, Node node, boolean departure) {
      String source = entry.xml().get("migrate_source");
      String target = entry.xml().get("migrate_target");
      if (source == null || target == null) {
        return null;
      }
      String here = departure ? source : target;
      return here.equalsIgnoreCase(node.name) ? new Route(source, target) : null;
    }

    boolean isArrival(OperationEntry entry) {
      return entry.is(Task.MIGRATE_FROM) && source.equals(entry.xml().get("migrate_source"));
    }

    boolean isDeparture(OperationEntry entry) {
      return entry.is(Task.MIGRATE_TO) && target.equals(entry.xml().get("migrate_target"));
    }
  }

  /** Applies a successful {@code migrate_to} (ST-37). */
  void applyMigrateTo(ResourceHistory history, OperationEntry departure) {
    Route route = Route.of(departure, history.node, true);
    if (route == null || isFinishedCloneMigration(history.resource, route, departure)) {
      return;
    }
    if (!hasLeftSource(history, departure)) {
      history.resource.seen.setDeparture(new Departure(history.node, route.target));
    }
    if (isSuperseded(history, departure, route.target)) {
      return;
    }
    if (isInterruptedCloneMigration(history.resource, route, departure)) {
      history.setRole(Role.STARTED);
      disallowMigration(history);
      return;
    }
    String id = history.resource.id;
    OperationEntry arrival = index.only(id, route.target, route::isArrival);
    // Under its own ID, an anonymous instance would never be found to have moved on (ST-37c).
    String sourceId = cluster.options().isRulemakerCluster() ? history.resource.historyId() : id;
    boolean targetChanged = hasNewerState(id, route.target, arrival == null ? departure : arrival);
    boolean arrived = arrival != null && arrival.ended(ExitCode.OK) && !targetChanged;
    boolean sourceChanged =
        hasStateChangedSince(sourceId, route.source, departure)
            && !(arrived && isOnlyStopPending(history, departure));
    if (sourceChanged && (arrival != null || targetChanged)) {
      return;
    }
    Node target = cluster.nodes.named(route.target);
    if (arrival == null || arrival.pending()
        ? mayHaveLeftFrozenPartition(target)
        : arrival.ended(ExitCode.OK)) {
      // The migration completed; only the stop on the source is still outstanding.
      history.setRole(Role.STOPPED);
      history.resource.seen.addDanglingSource(history.node);
      return;
    }
    history.setRole(Role.STARTED);
    boolean activeThere = !targetChanged && target != null && target.online();
    if (arrival != null && !arrival.pending()) {
      if (activeThere) {
        Activation.activate(cluster, history.resource, target, true);
      } else {
        disallowMigration(history);
      }
      return;
    }
    if (target != null && target.online() && isUnknown(id, route.target)) {
      return;
    }
    if (!targetChanged && !isUnknown(id, route.target)) {
      addIfUnfenced(history.resource, target, departure);
    }
    if (activeThere) {
      Activation.activate(cluster, history.resource, target, false);
      Node source = cluster.nodes.named(route.source);
      if (source != null && source.online()) {
        history.resource.seen.migrate(source, target);
      }
    } else if (!sourceChanged) {
      disallowMigration(history);
    }
  }

  /**
   * Returns whether later results have replaced all that a step of a migration says about its two
   * nodes (ST-37e). Its entry stays in the history, whereas the entry of the stop or of the other
   * step is lost in a probe, a refresh or a restart.
   */
  private boolean isSuperseded(ResourceHistory history, OperationEntry step, String peer) {
    String id = history.resource.id;
    return cluster.options().isRulemakerCluster()
        && hasResultSince(history.resource.historyId(), history.node.name, step)
        && (isUnknown(id, peer) || hasResultSince(id, peer, step));
  }

  private boolean hasResultSince(String id, String node, OperationEntry since) {
    return index.operations(id, node).stream()
        .filter(e -> e.probe() || (changesState(e) && !e.pending()))
        .anyMatch(e -> OperationOrder.newer(e, since));
  }

  /** Returns whether the resource has since been stopped, activated or probed on its source. */
  private boolean hasLeftSource(ResourceHistory history, OperationEntry departure) {
    return index.operations(history.resource.historyId(), history.node.name).stream()
        .filter(
            e ->
                e.is(Task.STOP)
                    ? e.ended(ExitCode.OK)
                    : e.is(Task.START) || e.is(Task.MIGRATE_FROM) || e.probe())
        .anyMatch(e -> OperationOrder.newer(e, departure));
  }

  /**
   * Returns whether the stop that ends a migration is in progress on its source (ST-37d). Another
   * instance of a clone may have run there in the meantime.
   */
  private boolean isOnlyStopPending(ResourceHistory history, OperationEntry departure) {
    return cluster.options().isRulemakerCluster()
        && history.resource.enclosingClone() == null
        && index.operations(history.resource.id, history.node.name).stream()
            .filter(e -> changesState(e) && OperationOrder.newer(e, departure))
            .allMatch(e -> e.is(Task.STOP) && e.pending());
  }

  /**
   * Returns whether an instance of an anonymous clone has left its source, nothing has followed
   * there, and its arrival is not in progress (ST-37c). Such a migration cannot be resumed, because
   * the histories of the two nodes may be assigned to different instances.
   */
  private boolean isInterruptedCloneMigration(
      Primitive resource, Route route, OperationEntry departure) {
    String id = resource.historyId();
    return !id.equals(resource.id)
        && index.operations(id, route.source).stream()
            .filter(e -> !e.recurring() && !e.is(Task.NOTIFY) && e.xml() != departure.xml())
            .noneMatch(e -> e.pending() || OperationOrder.newer(e, departure))
        && index.only(id, route.target, e -> route.isArrival(e) && e.pending()) == null;
  }

  /**
   * Returns whether the source of an anonymous instance has changed its state since the migration.
   * A history under the instance's number dates from when the clone was unique (ST-19a).
   */
  private boolean isFinishedCloneMigration(
      Primitive resource, Route route, OperationEntry departure) {
    return cluster.options().isRulemakerCluster()
        && !resource.historyId().equals(resource.id)
        && !isUnknown(resource.id, route.target)
        && hasStateChangedSince(resource.historyId(), route.source, departure);
  }

  /** Remembers a target that may not be fenced, unless a probe has determined its state since. */
  private void addIfUnfenced(Primitive resource, Node target, OperationEntry departure) {
    if (target != null
        && (target.isRemoteNode() || isLostByFrozenPartition(target))
        && index.operations(resource.id, target.name).stream()
            .filter(entry -> entry.probe() && !entry.pending())
            .noneMatch(probe -> OperationOrder.newer(probe, departure))) {
      unfencedTargets.add(new ResourceHistory(target, resource));
    }
  }

  /** A frozen partition cannot fence a lost member, but it does restart resources (ST-37b). */
  private boolean isLostByFrozenPartition(Node node) {
    return node.unclean() && isOutsideFrozenPartition(node);
  }

  /** Without fencing, a lost target cannot be marked as active, so the migration counts as done. */
  private boolean mayHaveLeftFrozenPartition(Node target) {
    return cluster.options().isRulemakerCluster()
        && !cluster.options().fencingEnabled
        && target != null
        && isOutsideFrozenPartition(target);
  }

  private boolean isOutsideFrozenPartition(Node node) {
    return !node.online()
        && !cluster.quorate
        && cluster.noQuorumPolicy() == Options.QuorumPolicy.FREEZE;
  }

  /**
   * Applies a pending {@code migrate_from} (ST-37a). Unlike a member, a lost remote node is fenced
   * only if a resource may be active on it.
   */
  void applyPendingMigrateFrom(ResourceHistory history) {
    if (history.node.isRemoteNode()) {
      history.raiseToActive();
    }
  }

  private static void disallowMigration(ResourceHistory history) {
    history.resource.seen.fail(true);
    history.resource.seen.disallowMigration();
  }

  /** Applies a failed {@code migrate_to} (ST-38). */
  void applyFailedMigrateTo(ResourceHistory history, OperationEntry departure) {
    Route route = Route.of(departure, history.node, true);
    if (route == null || isSuperseded(history, departure, route.target)) {
      return;
    }
    history.setRole(Role.STARTED);
    String id = history.resource.id;
    OperationEntry arrival =
        index.only(id, route.target, e -> route.isArrival(e) && e.ended(ExitCode.OK));
    if (!isUnknown(id, route.target)
        && !hasNewerState(id, route.target, arrival == null ? departure : arrival)) {
      Node target = cluster.nodes.named(route.target);
      addIfUnfenced(history.resource, target, departure);
      if (target != null && target.online()) {
        Activation.activate(cluster, history.resource, target, false);
        history.resource.seen.setFailedMigration(
            new FailedMigration(history.node, target, history.node));
      }
    } else if (!hasStateChangedSince(id, route.source, departure)) {
      history.resource.seen.addDanglingSource(history.node);
    }
  }

  /** Applies a failed {@code migrate_from} (ST-39). */
  void applyFailedMigrateFrom(ResourceHistory history, OperationEntry arrival) {
    Route route = Route.of(arrival, history.node, false);
    if (route == null || isSuperseded(history, arrival, route.source)) {
      return;
    }
    history.setRole(Role.STARTED);
    String id = history.resource.id;
    OperationEntry departure =
        index.only(id, route.source, e -> route.isDeparture(e) && e.ended(ExitCode.OK));
    if (!isUnknown(id, route.source)
        && !hasNewerState(id, route.source, departure == null ? arrival : departure)) {
      Node source = cluster.nodes.named(route.source);
      if (source != null && source.online()) {
        Activation.activate(cluster, history.resource, source, true);
        history.resource.seen.setFailedMigration(
            new FailedMigration(source, history.node, history.node));
      }
    }
  }

  /** Returns whether the resource was started, stopped or migrated after an operation. */
  private boolean hasStateChangedSince(String id, String node, OperationEntry since) {
    return index.operations(id, node).stream()
        .filter(entry -> changesState(entry) && entry.xml() != since.xml())
        .anyMatch(entry -> OperationOrder.newer(entry, since));
  }

  /** A promotion or demotion replaces the entry of the start that preceded it (ST-37c). */
  private boolean changesState(OperationEntry entry) {
    return STATE_CHANGES.contains(entry.task())
        || (cluster.options().isRulemakerCluster()
            && (entry.is(Task.PROMOTE) || entry.is(Task.DEMOTE)));
  }

  /** Returns whether the resource changed state or was found stopped after an operation. */
  private boolean hasNewerState(String id, String node, OperationEntry since) {
    OperationEntry monitor = index.only(id, node, entry -> entry.is(Task.MONITOR));
    return hasStateChangedSince(id, node, since)
        || (monitor != null
            && monitor.ended(ExitCode.NOT_RUNNING)
            && OperationOrder.newer(monitor, since));
  }

  /** Returns whether the resource has no definite result recorded on a node. */
  private boolean isUnknown(String id, String node) {
    return index.operations(id, node).stream().allMatch(e -> e.exitCode() == ExitCode.UNKNOWN);
  }
}
