package io.rulemaker.controller.status;

import io.rulemaker.cib.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Write access to the status section of a working CIB. Finds or creates node states, resource
 * histories, transient attributes and tickets. Lookups are indexed, because executing a transition
 * accesses the status once per action.
 */
public final class StatusDocument {
  private final Element cib;
  private final Element status;
  private final Map<String, Element> stateByName = new HashMap<>();
  private final Map<Element, Map<String, List<Element>>> histories = new HashMap<>();
  private final Map<String, String> nodeIdByName = new HashMap<>();
  private final Set<Element> accessed = new LinkedHashSet<>();
  private final Set<String> removed = new LinkedHashSet<>();

  /** The ids of the histories in which a live migration was recorded; null until first needed. */
  private Set<String> migrated;

  /** Opens the status section of a CIB, which is modified in place. */
  public StatusDocument(Element cib) {
    this.cib = cib;
    this.status = cib.getOrCreateChild("status");
    for (Element state : status.children("node_state")) {
      if (state.has("uname")) {
        stateByName.putIfAbsent(state.get("uname"), state);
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

  /** Returns the node states of a CIB; none if it has no status section. */
  public static List<Element> statesOf(Element cib) {
    Element status = cib.child("status");
    return status == null ? List.of() : status.children("node_state");
  }

  /** Returns a node's state from a CIB, if it has one. */
  public static Optional<Element> stateOf(Element cib, String node) {
    return statesOf(cib).stream().filter(state -> node.equals(state.get("uname"))).findFirst();
  }

  /** Returns whether a member or an executor was lost, and is not confirmed down. */
  public static boolean isLost(Element nodeState) {
    return "down".equals(nodeState.get("join")) && "member".equals(nodeState.get("expected"));
  }

  /** Returns the resource histories in a node's state. */
  public static List<Element> historiesOf(Element nodeState) {
    return nodeState.children("lrm").stream()
        .flatMap(lrm -> lrm.children("lrm_resources").stream())
        .flatMap(resources -> resources.children("lrm_resource").stream())
        .toList();
  }

  /** Returns the node states that were accessed, and possibly modified, since the last call. */
  public Set<Element> drainAccessedStates() {
    Set<Element> drained = new LinkedHashSet<>(accessed);
    accessed.clear();
    return drained;
  }

  /**
   * Returns a node's state (SO-33 step 1). Looks it up by name, then by id, and creates it if there
   * is no match. A state found by id is renamed.
   */
  public Element nodeState(String name, String id) {
    Element state = findOrCreateState(name, id);
    accessed.add(state);
    return state;
  }

  private Element findOrCreateState(String name, String id) {
    Element state = stateByName.get(name);
    if (state != null) {
      return state;
    }
    for (Element candidate : status.children("node_state")) {
      if (id.equals(candidate.id()) && !belongsToOtherNode(candidate)) {
        if (stateByName.remove(candidate.get("uname"), candidate)) {
          removed.add(candidate.get("uname"));
        }
        candidate.set("uname", name);
        stateByName.put(name, candidate);
        return candidate;
      }
    }
    state = status.add(new Element("node_state").set("id", id).set("uname", name));
    stateByName.put(name, state);
    return state;
  }

  /** Returns whether a node state belongs to a configured node and therefore cannot be renamed. */
  private boolean belongsToOtherNode(Element state) {
    return state.has("uname") && nodeIdByName.containsKey(state.get("uname"));
  }

  /** Returns the names of the nodes whose state has been removed or renamed since the last call. */
  public List<String> drainRemovedNodes() {
    List<String> drained = removed.stream().filter(name -> !stateByName.containsKey(name)).toList();
    removed.clear();
    return drained;
  }

  /** Returns a node's state, creating it if necessary, without modifying the configuration. */
  public Element nodeState(String name) {
    return nodeState(name, idOf(name));
  }

  /** Returns a node's state, or null if there is none. */
  public Element find(String name) {
    return stateByName.get(name);
  }

  /** Returns the configured id of a node, or null if the node is not configured. */
  public String configuredId(String name) {
    return nodeIdByName.get(name);
  }

  private String idOf(String name) {
    String configured = nodeIdByName.get(name);
    Element state = stateByName.get(name);
    return configured != null ? configured : state != null ? state.id() : name;
  }

  /** Returns a node's state, and adds the node to the configuration if it is missing there. */
  public Element resolveNodeState(String name) {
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
  public List<Element> histories(Element nodeState, String resource) {
    return histories
        .computeIfAbsent(nodeState, StatusDocument::indexHistories)
        .getOrDefault(resource, List.of());
  }

  /** Returns the operations in all histories with the given resource id on a node. */
  public List<Element> operations(Element nodeState, String resource) {
    return histories(nodeState, resource).stream()
        .flatMap(history -> history.children("lrm_rsc_op").stream())
        .toList();
  }

  /** Returns the operations of a resource on all nodes. The caller must not modify them. */
  public List<Element> operationsOnAllNodes(String resource) {
    return status.children("node_state").stream()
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
      status.children("node_state").forEach(this::findMigrations);
    }
    return migrated.contains(resource);
  }

  private void findMigrations(Element nodeState) {
    for (Element history : historiesOf(nodeState)) {
      if (history.children().stream().anyMatch(entry -> entry.has("migrate_target"))) {
        migrationRecorded(history);
      }
    }
  }

  void migrationRecorded(Element history) {
    if (migrated != null) {
      migrated.add(history.id());
    }
  }

  private static Map<String, List<Element>> indexHistories(Element nodeState) {
    Map<String, List<Element>> index = new HashMap<>();
    for (Element history : historiesOf(nodeState)) {
      index.computeIfAbsent(history.id(), r -> new ArrayList<>(1)).add(history);
    }
    return index;
  }

  Element addHistory(Element nodeState, Element history) {
    Map<String, List<Element>> index =
        histories.computeIfAbsent(nodeState, StatusDocument::indexHistories);
    getOrCreate(nodeState, "lrm", nodeState.id()).getOrCreateChild("lrm_resources").add(history);
    index.computeIfAbsent(history.id(), r -> new ArrayList<>(1)).add(history);
    return history;
  }

  public void removeResourceHistory(Element nodeState, String resource) {
    histories(nodeState, resource).forEach(Element::detach);
    histories.get(nodeState).remove(resource);
  }

  /**
   * Removes a resource's operations on a node so that it is probed again. Keeps the empty {@code
   * lrm_resource} element.
   */
  public void clearOperationHistory(Element nodeState, String resource) {
    for (Element history : histories(nodeState, resource)) {
      List.copyOf(history.children()).forEach(Element::detach);
    }
    LockedHistories.unlock(this, nodeState, resource);
  }

  /** Returns all node states in CIB order. */
  public List<Element> nodeStates() {
    List<Element> states = status.children("node_state");
    accessed.addAll(states);
    return states;
  }

  /** Removes a node's history and transient attributes, which do not survive a reboot. */
  public void forget(Element nodeState) {
    for (String tag : List.of("lrm", "transient_attributes")) {
      nodeState.children(tag).forEach(Element::detach);
    }
    histories.remove(nodeState);
  }

  /** Removes the whole state of a node, as if it had never been seen. */
  public void drop(String node) {
    Element state = stateByName.remove(node);
    if (state != null) {
      state.detach();
      histories.remove(state);
      accessed.remove(state);
      removed.add(node);
    }
  }

  /** Copies history and transient attributes from another copy of a node's state. */
  public void restoreHistory(Element nodeState, Element other) {
    for (String tag : List.of("transient_attributes", "lrm")) {
      other.children(tag).forEach(part -> nodeState.add(part.copy()));
    }
    // The other copy may be from before the node was assigned its ID.
    nodeState.children("lrm").forEach(lrm -> lrm.set("id", nodeState.id()));
    histories.remove(nodeState);
    findMigrations(nodeState);
  }

  /** Returns the value of a transient attribute, or null if it is unset. */
  public static String transientAttribute(Element nodeState, String name) {
    return transientAttribute(nodeState, attributeBlockName(false), name);
  }

  /** Returns an attribute's value, or null if unset; see {@link #attributeBlockName} for blocks. */
  public static String transientAttribute(Element nodeState, String block, String name) {
    Element found = findAttribute(nodeState, block, name);
    return found == null ? null : found.get("value");
  }

  /** Sets a transient attribute; a null value removes it. */
  public static void setTransientAttribute(Element nodeState, String name, String value) {
    setTransientAttribute(nodeState, attributeBlockName(false), name, value);
  }

  /**
   * Returns the tag of the block that holds private or regular transient attributes. The scheduler
   * does not read private attributes.
   */
  public static String attributeBlockName(boolean forAgents) {
    return forAgents ? "private_attributes" : "instance_attributes";
  }

  /** Sets an attribute in the block named by {@link #attributeBlockName}; null removes it. */
  public static void setTransientAttribute(
      Element nodeState, String block, String name, String value) {
    setTransientAttribute(nodeState, block, null, name, value);
  }

  /** Sets an attribute. A new one is stored in the set with the given ID, unless that is null. */
  public static void setTransientAttribute(
      Element nodeState, String block, String setId, String name, String value) {
    Element found = findAttribute(nodeState, block, name);
    if (value == null) {
      if (found != null) {
        found.detach();
      }
      return;
    }
    if (found == null) {
      Element attributes = getOrCreate(nodeState, "transient_attributes", nodeState.id());
      String prefix = block.equals(attributeBlockName(false)) ? "status-" : "private-";
      String id = setId != null ? setId : prefix + nodeState.id();
      Element set = attributes.child(block, "id", id);
      if (set == null) {
        set = attributes.add(block, id);
      }
      found = set.add(new Element("nvpair").set("id", set.id() + "-" + name).set("name", name));
    }
    found.set("value", value);
  }

  private static Element findAttribute(Element nodeState, String block, String name) {
    Element attributes = nodeState.child("transient_attributes");
    return attributes == null ? null : attributes.pair(block, name);
  }

  private static Element getOrCreate(Element parent, String tag, String id) {
    Element child = parent.child(tag);
    return child != null ? child : parent.add(new Element(tag).set("id", id));
  }

  /** Returns a ticket's state, creating it if necessary. */
  public Element ticketState(String ticket) {
    return ticketState(status, ticket);
  }

  /** Returns a ticket's state in a {@code status} element, creating it if necessary. */
  public static Element ticketState(Element status, String ticket) {
    Element tickets = status.getOrCreateChild("tickets");
    for (Element state : tickets.children("ticket_state")) {
      if (ticket.equals(state.id())) {
        return state;
      }
    }
    return tickets.add(new Element("ticket_state").set("id", ticket));
  }
}
