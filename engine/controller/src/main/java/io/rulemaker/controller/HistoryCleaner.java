package io.rulemaker.controller;

import static io.rulemaker.cib.value.InstanceIds.stripInstanceNumber;
import static io.rulemaker.scheduler.status.Obligations.Attribute.DEPENDENTS;
import static io.rulemaker.scheduler.status.Obligations.Attribute.PREREQUISITES;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.controller.status.StatusDocument;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Clears resource history so that the nodes are probed again. */
final class HistoryCleaner {
  private final Element cib;
  private final StatusDocument status;

  /** The IDs in the configuration; computed lazily. */
  private final Set<String> configured = new HashSet<>();

  private final List<String> bundles = new ArrayList<>();

  /** Creates a cleaner for the status of a CIB. Do not reuse it after a configuration change. */
  HistoryCleaner(Element cib, StatusDocument status) {
    this.cib = cib;
    this.status = status;
  }

  /**
   * Clears history (L-39). The scheduler does not probe a resource that is no longer configured.
   * The leader does, if a node still holds it. On the two nodes of a running migration, only the
   * failures are cleared: a new leader needs the other entries to complete the migration.
   *
   * @param stopsDeleted selects the nodes on which deleted resources may be about to stop. Their
   *     histories stay, because only these record in which order
   */
  void clear(Event.HistoryCleared event, Predicate<String> stopsDeleted) {
    List<String> ids = event.resource() == null ? null : primitives(event.resource());
    List<RunningAction> migrations = RunningAction.pendingIn(cib);
    migrations.removeIf(each -> each.peer() == null);
    for (NodeState state : status.nodeStates()) {
      if (appliesTo(event, state)) {
        for (OperationHistory history : state.histories()) {
          String id = history.resource();
          boolean selected = ids == null || ids.contains(stripInstanceNumber(id));
          if (!selected || !clearFailCounts(state, id, event)) {
            continue;
          }
          if (isConfigured(id)) {
            boolean migrates = migrations.stream().anyMatch(each -> concerns(each, id, state));
            status.clearOperationHistory(state, id, entry -> migrates && !isFailure(entry, id));
          } else if (!(stopsDeleted.test(state.name()) && awaitsOrderedStop(history))) {
            status.removeResourceHistory(state, id);
          }
        }
        // A fail count outlives a history that was deleted because the agent changed.
        FailCountAttributes.resources(state).stream()
            .filter(id -> ids == null || ids.contains(stripInstanceNumber(id)))
            .forEach(id -> clearFailCounts(state, id, event));
      }
    }
  }

  private static boolean hasRelations(OperationHistory history) {
    return history.has(PREREQUISITES) || history.has(DEPENDENTS);
  }

  private static boolean awaitsOrderedStop(OperationHistory history) {
    return hasRelations(history)
        && history.mayRunService()
        && history.entries().stream().noneMatch(HistoryCleaner::isFailedStopOrMigration);
  }

  /**
   * Returns whether to clear the history of a node. A lost node is skipped: it cannot be probed, so
   * its resources would appear to be stopped.
   */
  private static boolean appliesTo(Event.HistoryCleared event, NodeState state) {
    return (event.node() == null || event.node().equals(state.name())) && !state.isLost();
  }

  /** Clears the selected fail counts, and returns whether the history must be cleared too. */
  private boolean clearFailCounts(NodeState state, String id, Event.HistoryCleared event) {
    String operation = event.operation();
    boolean due = operation == null && (!event.failuresOnly() || failed(state, id));
    for (String name : List.of(id, stripInstanceNumber(id))) {
      if (operation != null) {
        due |= FailCountAttributes.clear(state, name + "#" + operation);
      } else if (due) {
        FailCountAttributes.clear(state, name);
      }
    }
    return due;
  }

  /** Returns whether a resource is configured, is part of a bundle, or is a node's connection. */
  boolean isConfigured(String instance) {
    if (configured.isEmpty()) {
      for (Element each : resources().findAll(any -> true)) {
        configured.add(each.id());
        if (each.is("bundle")) {
          bundles.add(each.id() + "-");
        }
      }
    }
    String id = stripInstanceNumber(instance);
    return configured.contains(id)
        || status.find(id) != null
        || bundles.stream().anyMatch(id::startsWith);
  }

  /** Removes the empty histories of deleted resources, which no probe would fill. */
  void removeEmptyOrphans() {
    for (NodeState state : status.nodeStates()) {
      for (OperationHistory history : state.histories()) {
        if (history.entries().isEmpty()
            && !hasRelations(history)
            && !isConfigured(history.resource())) {
          status.removeResourceHistory(state, history.resource());
        }
      }
    }
  }

  private static boolean concerns(RunningAction migration, String id, NodeState state) {
    return migration.primitive().equals(stripInstanceNumber(id))
        && migration.involves(state.name());
  }

  private static boolean isFailure(HistoryEntry operation, String resource) {
    return isFailedStopOrMigration(operation)
        || operation.isMaskedProbe()
        || operation.isLastFailureOf(resource);
  }

  private static boolean isFailedStopOrMigration(HistoryEntry operation) {
    return Set.of(Task.STOP, Task.MIGRATE_TO, Task.MIGRATE_FROM).contains(operation.task())
        && operation.exitCode() != 0
        && !operation.isPending();
  }

  private boolean failed(NodeState state, String resource) {
    // No later operation replaces these entries, so they can exist without a fail count or a
    // last-failure entry.
    return FailCountAttributes.any(state, resource)
        || FailCountAttributes.any(state, stripInstanceNumber(resource))
        || status.operations(state, resource).stream()
            .anyMatch(operation -> isFailure(operation, resource));
  }

  /** Returns the IDs of the primitives that make up a configured resource. */
  private List<String> primitives(String resource) {
    List<String> ids =
        resources().findAll(element -> resource.equals(element.id())).stream()
            .flatMap(element -> element.descendants("primitive").stream())
            .map(Element::id)
            .toList();
    // A resource without primitives exists only in the history.
    return ids.isEmpty() ? List.of(stripInstanceNumber(resource)) : ids;
  }

  private Element resources() {
    return cib.getOrCreateChild("configuration").getOrCreateChild("resources");
  }
}
