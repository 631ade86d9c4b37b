package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.ActionKey;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.ActionFactory;
import java.util.List;

/**
 * Reads the operation histories of all nodes (ST-15 to ST-17). This takes several passes, because
 * the history of a guest or remote node can be interpreted only after the history of its connection
 * has been read on another node.
 */
final class HistoryReader {
  private static final List<OperationEntry> ONLY_IDLE_PROBE = List.of(OperationEntry.IDLE_PROBE);

  private final Cluster cluster;
  private final RemoteNodeStates remoteNodes;
  private final ResourceMapping mapping;
  private final MigrationHistory migrations;
  private final OperationReplay replay;
  private final FailureReactions reactions;
  private final ResourceState state;
  private final RecordedHistories recorded;
  private final IdleProbes idleProbes;
  private final HolderFacts holders;

  HistoryReader(Cluster cluster) {
    this.cluster = cluster;
    this.remoteNodes = new RemoteNodeStates(cluster);
    this.mapping = new ResourceMapping(cluster);
    this.migrations = new MigrationHistory(cluster);
    this.replay = new OperationReplay(cluster, migrations);
    this.reactions = new FailureReactions(cluster);
    this.state = new ResourceState(cluster, reactions);
    this.holders = HolderFacts.of(cluster);
    this.recorded = RecordedHistories.of(cluster);
    this.idleProbes =
        new IdleProbes(cluster, (resource, node) -> replay(resource, node, ONLY_IDLE_PROBE));
  }

  /** Reads the histories of all nodes (chapter 02, steps S2 to S5). */
  void readAll(List<Element> nodeStates) {
    while (readPass(nodeStates, false)) {
      // Each pass may find active connections, so the next pass can read their nodes' histories.
    }
    if (cluster.options().fencingEnabled) {
      readPass(nodeStates, true);
    }
    idleProbes.applyAll();
    for (ResourceHistory arrival : migrations.unconfirmedArrivals()) {
      arrival.raiseToActive();
      state.conclude(arrival);
    }
    reactions.stopContainers();
    finalizeRemoteNodes();
  }

  /** Runs one pass and returns whether it read any node's history. */
  private boolean readPass(List<Element> nodeStates, boolean unconditionally) {
    boolean any = false;
    for (Element nodeState : nodeStates) {
      Node node = NodeStateReader.nodeOf(cluster, nodeState);
      if (node == null
          || node.historyRead()
          || nodeState.get("uname") == null
          || !(unconditionally || ready(node))) {
        continue;
      }
      node.markHistoryRead();
      any = true;
      if (node.dependsOnConnection()) {
        remoteNodes.read(node, nodeState);
      }
      readNode(node, recorded.of(nodeState));
    }
    return any;
  }

  private boolean ready(Node node) {
    Primitive connection = node.connection();
    if (node.isGuest()) {
      return connection.role() == Role.STARTED && connection.launcher().role() == Role.STARTED;
    }
    if (node.dependsOnConnection()) {
      return connection != null
          && (cluster.options().shutdownLock || connection.role() == Role.STARTED);
    }
    return node.online() || cluster.options().fencingEnabled || cluster.options().shutdownLock;
  }

  private void readNode(Node node, HistoryTable table) {
    boolean removedLaunched = false;
    for (int i = 0; i < table.size(); i++) {
      if (!table.idle(i) || !idleProbes.add(table.name(i), node)) {
        idleProbes.apply(table.name(i));
        Primitive resource = readHistory(node, table.history(i));
        removedLaunched |= resource != null && resource.isRemovedLaunched();
      }
    }
    if (removedLaunched) {
      for (int i = 0; i < table.size(); i++) {
        linkRemovedLaunched(table.history(i).xml);
      }
    }
  }

  /** Links a removed resource back to its container, if the container still exists (ST-16). */
  private void linkRemovedLaunched(Element history) {
    Resource container = cluster.resource(history.get("container"));
    Resource resource = container == null ? null : cluster.resource(history.id());
    if (resource != null && resource.isRemovedLaunched() && resource.launcher() == null) {
      container.launch(resource);
    }
  }

  /** Reads one history (ST-17) and returns its resource, or null if there was nothing to read. */
  private Primitive readHistory(Node node, RecordedHistory history) {
    List<OperationEntry> operations = history.operations();
    if ((operations.isEmpty() && !cluster.options().shutdownLock)
        || cluster.executorConnections.containsKey(history.id)) {
      return null;
    }
    Primitive resource = mapping.find(history.id, node);
    if (resource == null && !operations.isEmpty()) {
      resource = mapping.createRemoved(history.xml, node);
    }
    if (resource == null) {
      return null;
    }
    ShutdownLocks.read(cluster, resource, node, history.xml);
    Obligations.of(cluster).read(resource, node, history.xml);
    replay(resource, node, operations);
    mapping.located(resource);
    return resource;
  }

  private void replay(Primitive resource, Node node, List<OperationEntry> operations) {
    ResourceHistory history = new ResourceHistory(node, resource);
    Role before = history.role();
    history.setRole(Role.UNKNOWN);
    for (OperationEntry operation : operations) {
      replay.apply(history, operation);
    }
    if (node.online()) {
      addRecurringPlaceholders(resource, node, operations);
    }
    holders.apply(history);
    state.conclude(history);
    Role requested = resource.config.requestedRole();
    if (requested != null
        && (resource.placement.nextRole() == Role.UNKNOWN
            || requested.below(resource.placement.nextRole()))) {
      resource.placement.setNextRole(requested);
    }
    if (before.above(history.role())) {
      history.setRole(before);
    }
  }

  /** Creates optional actions for the recurring operations that are running (ST-54, AC-30). */
  private void addRecurringPlaceholders(
      Primitive resource, Node node, List<OperationEntry> operations) {
    for (int i = ActiveWindow.of(operations).begin(); i < operations.size(); i++) {
      OperationEntry entry = operations.get(i);
      if (entry.recurring() && !entry.pending()) {
        String key = ActionKey.text(resource.id, entry.operation(), entry.intervalMs());
        ActionFactory.request(cluster, resource, key, entry.operation(), node, true);
      }
    }
  }

  private void finalizeRemoteNodes() {
    for (Node node : cluster.nodes) {
      if (!node.dependsOnConnection()) {
        continue;
      }
      if (node.shuttingDown() && node.connection() != null) {
        node.connection().placement.setNextRole(Role.STOPPED);
      }
      if (!node.historyRead()) {
        remoteNodes.deriveState(node);
      }
    }
  }
}
