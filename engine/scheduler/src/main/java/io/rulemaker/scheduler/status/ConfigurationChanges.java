package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.DeferredCheck;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.request.Unfencing;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the operation history with the configuration (AC-24 to AC-27, F-29). */
public final class ConfigurationChanges {
  /**
   * The attribute on a promote or demote history entry that shows that the resource was started
   * with an outdated agent or outdated parameters. Only Rulemaker writes this attribute.
   */
  public static final String STARTED_WITH_OLD_DEFINITION = "started-otherwise";

  private static final Set<Task> PARAMETER_DEPENDENT =
      EnumSet.of(Task.MONITOR, Task.START, Task.PROMOTE, Task.MIGRATE_FROM);

  private final Cluster cluster;
  private final DefinitionCheck definitions;
  private final RecordedHistories recorded;
  private final RecordedNames names;

  /** The states of the remote nodes that were not available before the assignment. */
  private final Map<Node, Element> unavailableRemotes = new LinkedHashMap<>();

  private ConfigurationChanges(Cluster cluster) {
    this.cluster = cluster;
    this.definitions = new DefinitionCheck(cluster);
    this.recorded = RecordedHistories.of(cluster);
    this.names = new RecordedNames(cluster, recorded);
  }

  /**
   * Requests the restarts, reloads, cancellations and cleanups that configuration changes require.
   *
   * @return the checks that must be completed after the assignment
   */
  public static ConfigurationChanges check(Cluster cluster) {
    ConfigurationChanges changes = new ConfigurationChanges(cluster);
    Map<String, Element> states = new HashMap<>();
    cluster.nodeStates().forEach(state -> states.putIfAbsent(state.get("uname"), state));
    for (Node node : cluster.nodes) {
      Element state = states.get(node.name);
      if (state != null && (node.maintenance() || node.available())) {
        changes.checkNode(node, changes.recorded.of(state));
      } else if (state != null && node.isRemoteNode() && !node.active.isEmpty()) {
        // Otherwise the history may be unread, and must not be deleted as that of a stopped orphan.
        changes.unavailableRemotes.put(node, state);
      } else if (state != null && node.online() && !node.active.isEmpty()) {
        changes.findRedefinedGuests(node, changes.recorded.of(state));
      }
    }
    return changes;
  }

  /** The resources of an unavailable node move anyway, but a migration would not restart them. */
  private void findRedefinedGuests(Node node, HistoryTable table) {
    for (int i = 0; i < table.size(); i++) {
      if (cluster.resource(recorded.name(table.name(i))) instanceof Primitive guest
          && guest.mayMigrate()
          && guest.seen.activeOn.contains(node)) {
        table.history(i).operations().stream()
            .filter(entry -> !entry.recurring() && PARAMETER_DEPENDENT.contains(entry.task()))
            .reduce((older, newer) -> newer)
            .filter(entry -> definitions.requiresRestart(guest, node, entry))
            .ifPresent(entry -> MigrationBans.of(cluster).recordRedefinition(guest));
      }
    }
  }

  /** Performs the checks that depend on the assignment. */
  public void checkDeferred() {
    checkReconnectedNodes();
    checkBundleConnections();
  }

  /**
   * Checks the remote nodes that keep their resources because this transition starts their
   * connection (AC-24a). A monitor with new parameters would report such a resource as stopped.
   */
  private void checkReconnectedNodes() {
    unavailableRemotes.forEach(
        (node, state) -> {
          if (node.available()) {
            checkNode(node, recorded.of(state));
          }
        });
  }

  /** Checks bundle connections for changed parameters once their addresses are known (BR-10.6). */
  private void checkBundleConnections() {
    for (DeferredCheck check : List.copyOf(cluster.deferredChecks)) {
      OperationEntry entry = OperationEntry.parse(check.operation());
      if (!check.lastFailure()) {
        definitions.checkNow(check.resource(), check.node(), entry);
      } else if (Digests.of(cluster).parametersChanged(check.resource(), check.node(), entry)) {
        ActionFactory.clearFailCount(
            cluster, check.resource(), check.node(), "resource parameters have changed");
      }
    }
    cluster.deferredChecks.clear();
  }

  private void checkNode(Node node, HistoryTable table) {
    names.enter(node);
    for (int i = 0; i < table.size(); i++) {
      if (!names.canSkip(table.name(i), table.agent(i)) && table.history(i).hasOperations()) {
        for (Primitive resource : names.affected(table.name(i), table.agent(i))) {
          if (!isFormerlyUnique(resource, recorded.name(table.name(i)))) {
            check(resource, node, table.history(i), recorded.agent(table.agent(i)));
          }
        }
      }
    }
  }

  /**
   * Returns whether a history remains from the time when an anonymous clone was globally unique
   * (AC-24b). No action of the instance with the same number would ever update it.
   */
  private boolean isFormerlyUnique(Primitive resource, String historyId) {
    return historyId.contains(":")
        && resource.top() instanceof Clone clone
        && !clone.isUnique()
        && resource.enclosingBundle() == null
        && cluster.options().isRulemakerCluster();
  }

  private void check(Primitive resource, Node node, RecordedHistory history, AgentName agent) {
    if (resource.seen.removed()) {
      if (!(resource.top() instanceof Clone clone) || clone.isUnique()) {
        cleanUp(resource, node);
      }
      return;
    }
    boolean active = resource.seen.activeOn.contains(node);
    if (resource.placement.restartDeferred()) {
      return;
    }
    if (!resource.config.agent().equals(agent)) {
      if (active) {
        replaceAgent(resource, node);
      }
      cleanUp(resource, node);
    }
    if (active) {
      checkOperations(resource, node, history.operations());
    }
  }

  private void replaceAgent(Primitive resource, Node node) {
    ActionFactory.request(cluster, resource, Task.STOP, node, false);
    resource.seen.markStartPending();
    Unfencing.trigger(cluster, resource, node, "Device definition changed");
  }

  /** Requests that the resource be deleted from the node (AC-46). */
  private void cleanUp(Primitive resource, Node node) {
    if (resource.hasFailed() || node.unclean() || !node.online()) {
      return;
    }
    ActionFactory.request(cluster, resource, Task.DELETE, node, false);
    Orderings.store(cluster, resource, Task.STOP, resource, Task.DELETE, Kind.ORDER);
    Orderings.store(cluster, resource, Task.DELETE, resource, Task.START, Kind.ORDER);
  }

  private void checkOperations(Primitive resource, Node node, List<OperationEntry> operations) {
    ActiveWindow window = ActiveWindow.of(operations);
    if (window.stopped()) {
      return;
    }
    for (int i = window.begin(); i < operations.size(); i++) {
      checkOperation(resource, node, operations.get(i));
    }
  }

  private void checkOperation(Primitive resource, Node node, OperationEntry entry) {
    if (entry.recurring() && (resource.seen.maintenance() || node.maintenance())) {
      definitions.cancel(resource, node, entry);
    } else if (entry.recurring()
        || PARAMETER_DEPENDENT.contains(entry.task())
        || entry.xml().has(STARTED_WITH_OLD_DEFINITION)
        // Pacemaker lets a demoted instance keep its old parameters.
        || (entry.is(Task.DEMOTE) && cluster.options().isRulemakerCluster())) {
      definitions.check(resource, node, entry);
    }
  }
}
