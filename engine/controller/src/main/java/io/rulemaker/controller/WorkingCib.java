package io.rulemaker.controller;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.NodeState.Phase;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.controller.status.StatusDocument;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.config.ExecutorNodes;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.request.Unfencing;
import io.rulemaker.scheduler.status.AttributeAges;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The CIB on which the controller bases its decisions, with the updates that events make to it:
 * node states (L-6), attributes, tickets and history. Every update increments the version (L-8).
 */
final class WorkingCib {
  private static final String UNFENCED = Unfencing.ATTRIBUTE;
  private static final String UNVERIFIED = "unverified";

  private record SavedHistory(String node, OperationHistory history) {}

  private final Map<TransitionKey, SavedHistory> savedHistories = new HashMap<>();
  private final Element cib;
  private final StatusDocument status;
  private HistoryCleaner cleaner;

  /** Takes ownership of a CIB in the newest schema, which is then modified in place. */
  WorkingCib(Element cib) {
    this.cib = cib;
    // The stored configuration keeps the syntax in which it was written.
    cib.children("configuration").forEach(SchemaUpgrade::translate);
    this.status = new StatusDocument(cib);
    this.cleaner = new HistoryCleaner(cib, status);
    syncNodeIds();
  }

  Element element() {
    return cib;
  }

  StatusDocument status() {
    return status;
  }

  /** Saves a resource's history, so that it can be restored if the action is never delivered. */
  void saveHistory(TransitionKey key, String node, OperationHistory history) {
    savedHistories.put(key, new SavedHistory(node, history.copy()));
  }

  /** Removes and returns the history saved before an action, or null if there is none. */
  @Nullable OperationHistory takeSavedHistory(TransitionKey key) {
    SavedHistory saved = savedHistories.remove(key);
    return saved == null ? null : saved.history();
  }

  /**
   * Discards the saved histories that have nothing left to roll back, such as those of a fenced
   * node. Any pending entry of the resource keeps them, because its rollback can restore the
   * pending entry of an earlier action.
   */
  void pruneSavedHistories() {
    savedHistories
        .values()
        .removeIf(saved -> !hasPendingEntry(saved.node(), saved.history().resource()));
  }

  private boolean hasPendingEntry(String node, String resource) {
    NodeState state = status.find(node);
    return state != null
        && status.operations(state, resource).stream().anyMatch(HistoryEntry::isPending);
  }

  void statusChanged() {
    CibVersion.of(cib).afterStatusChange().writeTo(cib);
  }

  /** Replaces the configuration and records the origin and time of the change in the CIB. */
  void replaceConfiguration(Event.ConfigurationChanged change, Instant time) throws CibException {
    Element configuration = change.configuration();
    Element old = cib.child("configuration");
    Set<String> removed = nodes(old);
    removed.removeAll(nodes(configuration));
    old.detach();
    cib.insert(0, configuration.copy());
    SchemaUpgrade.upgrade(cib, notice -> {});
    CibVersion.of(cib).afterConfigurationChange(change.adminEpoch()).writeTo(cib);
    cib.set(CibVersion.WRITTEN, time.toString()).set("update-client", change.origin());
    // Only a stored configuration describes its change; these still describe an earlier one.
    cib.set("update-reason", null).set("update-kind", null).set("update-subject", null);
    status.configurationReplaced();
    cleaner = new HistoryCleaner(cib, status);
    syncNodeIds();

    for (String node : removed) {
      if (status.nodeStates().stream().noneMatch(it -> node.equals(it.name()) && it.hasJoined())) {
        // Drop the removed node's state, or the node would stay in the status output and be fenced
        // repeatedly.
        status.drop(node);
      }
    }
    // A preview on a recorded Pacemaker cluster must keep its remote nodes.
    if (ClusterProperties.of(cib, time.getEpochSecond()).options().isRulemakerCluster()) {
      syncExecutors();
    }
  }

  /**
   * Updates node states to the currently configured node IDs, for example after an import. With an
   * old ID, a node would count as never seen and be fenced repeatedly.
   */
  private void syncNodeIds() {
    Set<String> taken = new LinkedHashSet<>();
    for (NodeState state : status.nodeStates()) {
      String id = status.configuredId(state.name());
      if (id != null) {
        taken.add(id);
      }
      if (id != null && !id.equals(state.id())) {
        if (state.id() != null && state.id().equals(cib.get("dc-uuid"))) {
          cib.set("dc-uuid", id);
        }
        state.setId(id);
      }
    }
    for (NodeState state : status.nodeStates()) {
      String name = state.name();
      if (status.configuredId(name) == null && taken.contains(state.id())) {
        // Another node now has this ID. Drop the stale state so that the two are not confused.
        status.drop(name);
      }
    }
  }

  /**
   * Gives each remote node in the configuration the state of an executor, and removes the states of
   * deleted executors that are down.
   */
  void syncExecutors() {
    Element configuration = cib.child("configuration");
    Set<String> names = new LinkedHashSet<>();
    configuration.childrenOf("nodes", "node").stream()
        .filter(node -> "remote".equals(node.get("type")))
        .forEach(node -> names.add(node.get("uname", node.id())));
    configuration.childrenOf("resources").stream()
        .filter(each -> ExecutorNodes.isConnection(each) && status.configuredId(each.id()) == null)
        .forEach(connection -> names.add(connection.id()));
    names.remove(null);
    names.stream().filter(name -> !isExecutor(name)).forEach(this::addExecutor);
    for (NodeState state : NodeState.all(cib)) {
      String name = state.name();
      if (state.isExecutor() && !names.contains(name) && expectedDown(name) && !hasJoined(name)) {
        status.drop(name);
      }
    }
  }

  /** Marks a node as an executor. One that was never seen counts as down, and is not fenced. */
  void addExecutor(String node) {
    NodeState state = nodeState(node);
    state.setExecutor(true);
    if (state.join() == Phase.UNSEEN) {
      state.markAbsent(Phase.DOWN);
    }
  }

  boolean isExecutor(String node) {
    NodeState state = status.find(node);
    return state != null && state.isExecutor();
  }

  private static Set<String> nodes(Element configuration) {
    Set<String> names = new LinkedHashSet<>();
    configuration.childrenOf("nodes", "node").forEach(node -> names.add(node.get("uname")));
    names.remove(null);
    return names;
  }

  /** Sets the leader and its feature set, and returns whether the leader changed. */
  boolean setLeader(String node, String featureSet) {
    String id = member(node).id();
    boolean changed = !id.equals(cib.get("dc-uuid"));
    cib.set("dc-uuid", id);
    cib.set("crm_feature_set", featureSet);
    statusChanged();
    return changed;
  }

  private boolean isQuorate() {
    return Booleans.isTrue(cib.get("have-quorum"));
  }

  void markUnfenced(String node, long nowSeconds) {
    setAttribute(node, UNFENCED, isQuorate() ? Long.toString(nowSeconds) : UNVERIFIED);
  }

  /** Records that a node could not be unfenced, so that resources are placed on other nodes. */
  void markUnfencingFailed(String node) {
    setAttribute(node, UNFENCED, Unfencing.FAILED);
  }

  boolean hasUnfencingFailed(String node) {
    return Unfencing.FAILED.equals(nodeState(node).attribute(UNFENCED));
  }

  /**
   * Records that a node may have lost its storage, without restarting its resources. Returns
   * whether it was considered unfenced until now.
   */
  boolean doubtUnfencing(String node) {
    boolean unfenced =
        hasJoined(node) && Integers.exactLong(nodeState(node).attribute(UNFENCED), 0) > 0;
    if (unfenced) {
      setAttribute(node, UNFENCED, UNVERIFIED);
    }
    return unfenced;
  }

  /**
   * Has the nodes that may have lost their storage unfenced again. These include the nodes that
   * were outside the quorum, because a leader may have fenced them and failed before it recorded
   * that. An unfencing restarts the resources that require it, so it waits until they are stopped
   * or have failed.
   *
   * @param unaffected the ids of the primitives that do not require unfencing
   */
  void expireUnfencings(Set<String> unaffected) {
    for (NodeState state : NodeState.all(cib)) {
      if (!isQuorate()) {
        doubtUnfencing(state.name());
      } else if (state.hasJoined()
          && UNVERIFIED.equals(state.attribute(UNFENCED))
          && state.histories().stream()
              .filter(OperationHistory::mayRunService)
              .allMatch(
                  each -> unaffected.contains(InstanceIds.stripInstanceNumber(each.resource())))) {
        setAttribute(state.name(), UNFENCED, null);
      }
    }
  }

  /** Sets the quorum flag. Returns true if the flag changed. */
  boolean setQuorate(boolean quorate) {
    boolean changed = quorate != isQuorate();
    cib.set("have-quorum", quorate ? "1" : "0");
    statusChanged();
    return changed;
  }

  /**
   * Sets whether {@code no-quorum-policy=fence} fences this partition while it has no quorum.
   * Otherwise that policy only stops resources. Returns true if the flag changed.
   */
  boolean setQuorumPanic(boolean panic) {
    if (panic == cib.has("no-quorum-panic")) {
      return false;
    }
    cib.set("no-quorum-panic", panic ? "1" : null);
    statusChanged();
    return true;
  }

  /**
   * Returns the state of a node. An unconfigured node is not added to the configuration, because a
   * machine with that name may belong to another cluster and would be fenced.
   */
  NodeState nodeState(String node) {
    return status.nodeState(node);
  }

  /**
   * Returns the state of a member or an executor. A new member is added to the configuration, and a
   * new executor is scheduled once the leader has committed its entry.
   */
  private NodeState member(String node) {
    return isExecutor(node) ? nodeState(node) : status.resolveNodeState(node);
  }

  /**
   * Records that a member or an executor accepts actions.
   *
   * @param history the state that the node retained; null if it has none, in which case it is
   *     probed
   * @return whether the node has newly joined, rather than remained a member across a leader change
   */
  boolean join(String node, @Nullable NodeState history, long nowSeconds) {
    NodeState state = member(node);
    replaceHistory(state, history);
    return state.markJoined(history, nowSeconds);
  }

  /** Discards or replaces a node's history and attributes, but keeps its shutdown locks. */
  private void replaceHistory(NodeState state, @Nullable NodeState retained) {
    List<OperationHistory> before = state.histories();
    status.forget(state);
    if (retained != null) {
      status.restoreHistory(state, retained);
    }
    before.stream()
        .filter(history -> history.isLocked() && cleaner.isConfigured(history.resource()))
        .forEach(history -> status.restoreLock(state, history));
    statusChanged();
  }

  /** Records that an executor may be up. It keeps its history until it joins or is lost. */
  void markNodeAwaited(String node, long nowSeconds) {
    nodeState(node).markAwaited(nowSeconds);
    statusChanged();
  }

  /**
   * Records that a node was lost. The node is marked as an expected member so that it is fenced.
   * This applies even if it had requested shutdown, because its resources may not have stopped yet.
   */
  void markNodeLost(String node) {
    member(node).setAttribute("shutdown", null);
    member(node).markAbsent(Phase.MEMBER);
    statusChanged();
  }

  /** Records that a node shut down gracefully. It keeps its shutdown locks. */
  void markNodeLeft(String node) {
    NodeState state = nodeState(node);
    state.markAbsent(Phase.DOWN);
    replaceHistory(state, null);
  }

  /** Records that a node is known to be running no resources, and discards its history. */
  void markNodeDown(NodeState state) {
    state.markAbsent(Phase.DOWN);
    status.forget(state);
    statusChanged();
  }

  Optional<NodeState> stateWithId(String id) {
    return status.nodeStates().stream().filter(state -> id.equals(state.id())).findFirst();
  }

  /** Returns the recorded operations of the instance that a request is for. */
  List<HistoryEntry> operations(OperationRequest request) {
    return status.operations(nodeState(request.node()), request.resource());
  }

  boolean expectedDown(String node) {
    NodeState state = status.find(node);
    return state != null && state.isExpectedDown();
  }

  boolean hasJoined(String node) {
    NodeState state = status.find(node);
    return state != null && state.hasJoined();
  }

  void setAttribute(String node, String name, @Nullable String value) {
    nodeState(node).setAttribute(name, value);
    statusChanged();
  }

  void setAttributeAges(String node, Map<String, AttributeAges.Stamp> stamps) {
    nodeState(node).setAttributeAges(stamps);
    statusChanged();
  }

  void setAttribute(Event.AttributeChanged change) {
    nodeState(change.node())
        .setAttribute(change.name(), change.value(), change.forAgents(), change.set());
    statusChanged();
  }

  /**
   * Resets the positive health attributes of executors to 0 in an opt-in cluster, where they would
   * permit every resource on the executor (PL-9) and so disclose its parameters. This must precede
   * each decision, because the options can change after an attribute was set.
   */
  void limitExecutorHealth(long nowSeconds) {

    List<NodeState> reported =
        NodeState.all(cib).stream()
            .filter(
                state ->
                    state.isExecutor() && state.attributeNames("#health").findAny().isPresent())
            .toList();
    if (reported.isEmpty()) {
      return;
    }
    Options options = ClusterProperties.of(cib, nowSeconds).options();
    if (options.symmetric || options.healthStrategy.equals("none")) {
      return;
    }
    for (NodeState state : reported) {
      for (String name : state.attributeNames("#health").toList()) {
        if (options.score(state.attribute(name)).orElse(0) > 0) {
          state.setAttribute(name, "0");
          statusChanged();
        }
      }
    }
  }

  void setTicket(Event.TicketChanged change, long nowSeconds) {
    TicketRecord.write(change.attributes(nowSeconds), status.ticketState(change.ticket()));
    statusChanged();
  }

  /** Clears history (L-39); see {@link HistoryCleaner#clear}. */
  void clearHistory(Event.HistoryCleared event, Predicate<String> stopsDeleted) {
    cleaner.clear(event, stopsDeleted);
    statusChanged();
  }

  void removeEmptyOrphans() {
    cleaner.removeEmptyOrphans();
  }

  boolean isConfigured(String instance) {
    return cleaner.isConfigured(instance);
  }
}
