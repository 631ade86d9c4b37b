package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.ExitCode;
import io.rulemaker.scheduler.status.AttributeAges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Write access to the status section of a working CIB. Finds or creates node states, resource
 * histories, transient attributes and tickets. Lookups are indexed, because executing a transition
 * accesses the status once per action.
 */
public final class StatusDocument {
  private final Element cib;
  private final Element status;
  private final Map<String, NodeState> stateByName = new HashMap<>();
  private final Map<NodeState, Map<String, List<OperationHistory>>> histories = new HashMap<>();
  private final Map<String, String> nodeIdByName = new HashMap<>();
  private final Set<NodeState> accessed = new LinkedHashSet<>();
  private final Set<String> removed = new LinkedHashSet<>();

  /** The ids of the histories in which a live migration was recorded; null until first needed. */
  private @Nullable Set<String> migrated;

  /** Opens the status section of a CIB, which is modified in place. */
  public StatusDocument(Element cib) {
    this.cib = cib;
    this.status = cib.getOrCreateChild("status");
    for (NodeState state : NodeState.all(cib)) {
      if (!state.name().isEmpty()) {
        stateByName.putIfAbsent(state.name(), state);
      }
    }
    configurationReplaced();
  }

  /** Reloads the node ids after the configuration has been replaced. */
  public void configurationReplaced() {
    if (migrated != null && !migrated.isEmpty()) {
      migrated = null; // Rebuild the set, so that the names of deleted resources do not accumulate.
    }
    nodeIdByName.clear();
    Element nodes = cib.getOrCreateChild("configuration").getOrCreateChild("nodes");
    for (Element node : nodes.children("node")) {
      if (node.has("uname") && node.id() != null) {
        nodeIdByName.putIfAbsent(node.get("uname"), node.id());
      }
    }
  }

  /** Returns the node states that were accessed, and possibly modified, since the last call. */
  public Set<NodeState> drainAccessedStates() {
    Set<NodeState> drained = new LinkedHashSet<>(accessed);
    accessed.clear();
    return drained;
  }

  /**
   * Returns a node's state (SO-33 step 1). Looks it up by name, then by id, and creates it if there
   * is no match. A state found by id is renamed.
   */
  public NodeState nodeState(String name, String id) {
    NodeState state = findOrCreateState(name, id);
    accessed.add(state);
    return state;
  }

  private NodeState findOrCreateState(String name, String id) {
    NodeState state = stateByName.get(name);
    if (state != null) {
      return state;
    }
    for (NodeState candidate : NodeState.all(cib)) {
      // The state of another configured node cannot be renamed.
      if (id.equals(candidate.id()) && !nodeIdByName.containsKey(candidate.name())) {
        if (stateByName.remove(candidate.name(), candidate)) {
          removed.add(candidate.name());
        }
        candidate.xml().set("uname", name);
        stateByName.put(name, candidate);
        return candidate;
      }
    }
    state = new NodeState(status.add(NodeState.TAG, id).set("uname", name));
    stateByName.put(name, state);
    return state;
  }

  /** Returns the names of the nodes whose state has been removed or renamed since the last call. */
  public List<String> drainRemovedNodes() {
    List<String> drained = removed.stream().filter(name -> !stateByName.containsKey(name)).toList();
    removed.clear();
    return drained;
  }

  /** Returns a node's state, creating it if necessary, without modifying the configuration. */
  public NodeState nodeState(String name) {
    return nodeState(name, idOf(name));
  }

  /** Returns a node's state, or null if there is none. */
  public @Nullable NodeState find(String name) {
    return stateByName.get(name);
  }

  /** Returns the configured id of a node, or null if the node is not configured. */
  public @Nullable String configuredId(String name) {
    return nodeIdByName.get(name);
  }

  private String idOf(String name) {
    String configured = nodeIdByName.get(name);
    NodeState state = stateByName.get(name);
    return configured != null ? configured : state != null ? state.id() : name;
  }

  /** Returns a node's state, and adds the node to the configuration if it is missing there. */
  public NodeState resolveNodeState(String name) {
    String id = idOf(name);
    if (!nodeIdByName.containsKey(name)) {
      cib.getOrCreateChild("configuration")
          .getOrCreateChild("nodes")
          .add(new Element("node").set("id", id).set("uname", name));
      nodeIdByName.put(name, id);
    }
    return nodeState(name, id);
  }

  /** Returns all histories with the given resource id on a node. */
  public List<OperationHistory> histories(NodeState nodeState, String resource) {
    return index(nodeState).getOrDefault(resource, List.of());
  }

  /** Returns the operations in all histories with the given resource id on a node. */
  public List<HistoryEntry> operations(NodeState nodeState, String resource) {
    return histories(nodeState, resource).stream()
        .flatMap(history -> history.entries().stream())
        .toList();
  }

  /** Returns the operations of a resource on all nodes. The caller must not modify them. */
  public List<HistoryEntry> operationsOnAllNodes(String resource) {
    return NodeState.all(cib).stream()
        .flatMap(state -> operations(state, resource).stream())
        .toList();
  }

  /**
   * Returns whether a live migration of a resource may be recorded on any node. The result can
   * remain true after the record is removed.
   */
  public boolean mayHaveMigrated(String resource) {
    if (migrated == null) {
      migrated = new HashSet<>();
      NodeState.all(cib).forEach(this::findMigrations);
    }
    return migrated.contains(resource);
  }

  private void findMigrations(NodeState nodeState) {
    for (OperationHistory history : nodeState.histories()) {
      if (history.xml().children().stream().anyMatch(entry -> entry.has("migrate_target"))) {
        migrationRecorded(history);
      }
    }
  }

  void migrationRecorded(OperationHistory history) {
    if (migrated != null) {
      migrated.add(history.resource());
    }
  }

  private Map<String, List<OperationHistory>> index(NodeState nodeState) {
    Map<String, List<OperationHistory>> index = histories.get(nodeState);
    if (index == null) {
      index = new HashMap<>();
      histories.put(nodeState, index);
      for (OperationHistory history : nodeState.histories()) {
        index.computeIfAbsent(history.resource(), r -> new ArrayList<>(1)).add(history);
      }
    }
    return index;
  }

  void addHistory(NodeState nodeState, OperationHistory history) {
    index(nodeState).computeIfAbsent(history.resource(), r -> new ArrayList<>(1)).add(history);
    nodeState.addHistory(history.xml());
  }

  /** Removes the shutdown lock of a resource. */
  public void unlock(NodeState nodeState, String resource) {
    histories(nodeState, resource).forEach(OperationHistory::unlock);
  }

  /** Restores the lock of a history that has been discarded or replaced. */
  public void restoreLock(NodeState nodeState, OperationHistory locked) {
    List<OperationHistory> now = histories(nodeState, locked.resource());
    if (now.isEmpty()) {
      addHistory(nodeState, new OperationHistory(locked.xml().copyWithoutChildren()));
    } else if (now.get(0).entries().stream()
        .allMatch(it -> it.exitCode() == ExitCode.NOT_RUNNING)) {
      now.get(0).copyLock(locked);
    }
  }

  public void removeResourceHistory(NodeState nodeState, String resource) {
    histories(nodeState, resource).forEach(history -> history.xml().detach());
    index(nodeState).remove(resource);
  }

  /**
   * Removes a resource's operations on a node so that it is probed again. Keeps the empty {@code
   * lrm_resource} element.
   */
  public void clearOperationHistory(NodeState nodeState, String resource) {
    clearOperationHistory(nodeState, resource, any -> false);
  }

  /** Removes a resource's operations on a node, except for the entries that are kept. */
  public void clearOperationHistory(
      NodeState nodeState, String resource, Predicate<HistoryEntry> kept) {
    operations(nodeState, resource).stream().filter(kept.negate()).forEach(HistoryEntry::remove);
    unlock(nodeState, resource);
  }

  /** Returns all node states in CIB order. */
  public List<NodeState> nodeStates() {
    List<NodeState> states = NodeState.all(cib);
    accessed.addAll(states);
    return states;
  }

  /** Removes a node's history and transient attributes, which do not survive a reboot. */
  public void forget(NodeState nodeState) {
    for (String tag : List.of("lrm", "transient_attributes")) {
      nodeState.xml().children(tag).forEach(Element::detach);
    }
    histories.remove(nodeState);
  }

  /** Removes the whole state of a node, as if it had never been seen. */
  public void drop(String node) {
    NodeState state = stateByName.remove(node);
    if (state != null) {
      state.xml().detach();
      histories.remove(state);
      accessed.remove(state);
      removed.add(node);
    }
  }

  /** Copies history and transient attributes from another copy of a node's state. */
  public void restoreHistory(NodeState nodeState, NodeState other) {
    for (String tag : List.of("transient_attributes", "lrm")) {
      other.xml().children(tag).forEach(part -> nodeState.xml().add(part.copy()));
    }
    // The other copy may be from before the node was assigned its ID.
    nodeState.setId(nodeState.id());
    histories.remove(nodeState);
    findMigrations(nodeState);
  }

  /** Returns a ticket's state, creating it if necessary. */
  public Element ticketState(String ticket) {
    return ticketState(status, ticket);
  }

  /** Returns a ticket's state in a {@code status} element, creating it if necessary. */
  public static Element ticketState(Element status, String ticket) {
    return status.getOrCreateChild("tickets").getOrCreateChild("ticket_state", ticket);
  }

  /** Removes the digests of values, which could be used to confirm a guessed password. */
  public static void removeDigests(Element status) {
    status.walk(
        element -> {
          element
              .set("op-digest", null)
              .set("op-restart-digest", null)
              .set("op-secure-digest", null)
              .set(AttributeAges.DIGEST, null);
          element.removeChildren(child -> child.get("name", "").startsWith("#digests-"));
        });
  }

  /** Removes the output of agents, and all parameter digests. */
  public static void removeDetails(Element status) {
    status.walk(element -> element.set("exit-reason", null));
    removeDigests(status);
  }

  /** Returns the element whose ACL applies to a node's state, which may not exist yet. */
  public static Element scopeOf(Element status, String node) {
    return Objects.requireNonNullElse(status.child(NodeState.TAG, "uname", node), status);
  }
}
