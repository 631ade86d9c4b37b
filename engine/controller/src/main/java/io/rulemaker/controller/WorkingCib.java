package io.rulemaker.controller;

import io.rulemaker.cib.CibException;
import io.rulemaker.cib.CibVersion;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.SchemaUpgrade;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.status.HistoryEffects;
import io.rulemaker.controller.status.StatusDocument;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The CIB on which the controller bases its decisions, with the updates that events make to it:
 * node states (L-6), attributes, tickets and history. Every update increments the version (L-8).
 */
final class WorkingCib {
  /**
   * The maximum number of histories saved for actions that may be rejected; not reached in
   * practice.
   */
  private static final int REMEMBERED = 20_000;

  private final Map<TransitionKey, Element> remembered =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<TransitionKey, Element> eldest) {
          return size() > REMEMBERED;
        }
      };

  private final Element cib;
  private final StatusDocument status;

  /**
   * Takes ownership of a CIB, which is then modified in place.
   *
   * @param cib the CIB, upgraded to the newest schema
   */
  WorkingCib(Element cib) {
    this.cib = cib;
    this.status = new StatusDocument(cib);
    syncNodeIds();
  }

  Element element() {
    return cib;
  }

  StatusDocument status() {
    return status;
  }

  CibVersion version() {
    return CibVersion.of(cib);
  }

  /** Saves a copy of a history before an action changes it. */
  void remember(TransitionKey key, Element history) {
    remembered.put(key, history.copy());
  }

  /** Removes and returns the history saved before an action, or null if there is none. */
  Element takeSavedHistory(TransitionKey key) {
    return remembered.remove(key);
  }

  /** Increments the version after a status change. */
  void statusChanged() {
    version().afterStatusChange().writeTo(cib);
  }

  /** Replaces the configuration and records the origin and time of the change in the CIB. */
  void replaceConfiguration(Element configuration, String origin, Instant time)
      throws CibException {
    Element old = cib.child("configuration");
    Set<String> forgotten = nodes(old);
    forgotten.removeAll(nodes(configuration));
    if (old != null) {
      old.detach();
    }
    cib.insert(0, configuration.copy());
    SchemaUpgrade.upgrade(cib, notice -> {});
    version().afterConfigurationChange().writeTo(cib);
    cib.set("cib-last-written", time.toString()).set("update-client", origin);
    status.configurationReplaced();
    syncNodeIds();
    stopUnprobed(time.getEpochSecond());
    for (String node : forgotten) {
      boolean gone =
          status.nodeStates().stream()
              .noneMatch(s -> node.equals(s.get("uname")) && "member".equals(s.get("join")));
      if (gone) {
        status.drop(node); // otherwise it would be displayed, and fenced, forever
      }
    }
  }

  /**
   * Updates node states to the currently configured node IDs, for example after an import. With an
   * old ID, a node would count as never seen and be fenced repeatedly.
   */
  private void syncNodeIds() {
    Set<String> taken = new LinkedHashSet<>();
    for (Element state : status.nodeStates()) {
      String id = status.configuredId(state.get("uname"));
      if (id != null) {
        taken.add(id);
      }
      if (id != null && !id.equals(state.id())) {
        if (state.id() != null && state.id().equals(cib.get("dc-uuid"))) {
          cib.set("dc-uuid", id);
        }
        state.set("id", id);
        state.children("lrm").forEach(lrm -> lrm.set("id", id));
      }
    }
    for (Element state : status.nodeStates()) {
      String name = state.get("uname");
      if (status.configuredId(name) == null && taken.contains(state.id())) {
        status.drop(
            name); // otherwise it would be mistaken for the state of the node that now has this ID
      }
    }
  }

  private static Set<String> nodes(Element configuration) {
    Set<String> names = new LinkedHashSet<>();
    Element nodes = configuration == null ? null : configuration.child("nodes");
    if (nodes != null) {
      nodes.children("node").stream()
          .filter(node -> node.has("uname"))
          .forEach(node -> names.add(node.get("uname")));
    }
    return names;
  }

  /** Sets the leader and its feature set, and returns whether the leader changed. */
  boolean setLeader(String node, String featureSet) {
    String id = member(node).id();
    boolean other = !id.equals(cib.get("dc-uuid"));
    cib.set("dc-uuid", id);
    cib.set("crm_feature_set", featureSet);
    statusChanged();
    return other;
  }

  /** Sets whether there is quorum; returns whether that changed. */
  boolean setQuorate(boolean quorate) {
    boolean other = quorate != quorate();
    cib.set("have-quorum", quorate ? "1" : "0");
    statusChanged();
    return other;
  }

  private boolean quorate() {
    String value = cib.get("have-quorum", "0");
    return value.equals("1") || value.equals("true");
  }

  /**
   * Returns the state of a node. An unconfigured node is not added to the configuration, because a
   * machine with that name may belong to another cluster and would be fenced.
   */
  Element nodeState(String node) {
    return status.nodeState(node);
  }

  /** Returns the state of a member, adding the member to the configuration if it is new. */
  private Element member(String node) {
    return status.resolveNodeState(node);
  }

  /**
   * Records that a node is a member.
   *
   * @param history the state that the node retained; null if it has none, in which case it is
   *     probed
   * @return whether the node has newly joined, rather than remained a member across a leader change
   */
  boolean join(String node, Element history, long nowSeconds) {
    Element state = member(node);
    boolean previouslySeen = state.has("in_ccm");
    status.forget(state);
    if (history != null) {
      status.remember(state, history);
    }
    // Across a leader change, a member keeps its original join time.
    String known = history == null || previouslySeen ? "" : history.get("in_ccm", "");
    boolean stayed = known.matches("[1-9]\\d+");
    String since = stayed ? known : Long.toString(nowSeconds);
    state.set("in_ccm", since).set("crmd", since).set("join", "member").set("expected", "member");
    statusChanged();
    return !stayed;
  }

  /**
   * Records that an executor has joined with unknown history, and allows its connection to be
   * retried.
   */
  void remoteJoined(String node) {
    Element state = status.nodeState(node, node);
    status.forget(state);
    state.set("expected", null); // it may have been fenced, but is no longer down
    if (state.has("node_fenced")) {
      state.set("node_fenced", "0");
    }
    clearHistory(node, null, true);
    status.nodeStates().forEach(each -> FailCountAttributes.clear(each, node));
  }

  /**
   * Records that an executor is unreachable, as if every member had failed to connect to it, so
   * that recovery of its resources need not wait for those attempts.
   *
   * @param unknown whether its resources are unknown; if so, it counts as never seen and is fenced
   */
  void remoteLost(String node, boolean unknown, long nowSeconds) {
    if (unknown) {
      status.drop(node);
    }
    for (Element state : status.nodeStates()) {
      if ("member".equals(state.get("join"))) {
        FailCountAttributes.markStartImpossible(state, node, nowSeconds);
      }
    }
    statusChanged();
  }

  /**
   * Records that a node was lost. It is marked as an expected member so that it is fenced, even if
   * it had requested shutdown, because it may still be running the resources that it was to stop.
   */
  void lose(String node) {
    StatusDocument.setTransientAttribute(member(node), "shutdown", null);
    member(node).set("in_ccm", "0").set("crmd", "0").set("join", "down").set("expected", "member");
    statusChanged();
  }

  /** Records that a node shut down gracefully or is known to be running no resources. */
  void markNodeDown(Element state) {
    HistoryEffects.markNodeDown(status, state);
    state.set("in_ccm", "0").set("crmd", "0");
    statusChanged();
  }

  /** Returns the state of the node with the given ID, or null if there is none. */
  Element stateWithId(String id) {
    for (Element state : status.nodeStates()) {
      if (id.equals(state.id())) {
        return state;
      }
    }
    return null;
  }

  boolean expectedDown(String node) {
    Element state = status.find(node);
    return state != null && "down".equals(state.get("expected"));
  }

  boolean isMember(String node) {
    Element state = status.find(node);
    return state != null && "member".equals(state.get("join"));
  }

  void setAttribute(String node, String name, String value) {
    StatusDocument.setTransientAttribute(nodeState(node), name, value);
    statusChanged();
  }

  void setAttribute(Event.AttributeChanged change) {
    StatusDocument.setTransientAttribute(
        nodeState(change.node()),
        StatusDocument.attributeBlockName(change.forAgents()),
        change.name(),
        change.value());
    statusChanged();
  }

  /** Updates a ticket; a null value is left unchanged. A grant also records its time. */
  void setTicket(String ticket, Boolean granted, Boolean standby, long nowSeconds) {
    Element state = status.ticketState(ticket);
    if (granted != null) {
      state.set("granted", granted.toString());
      if (granted) {
        state.set("last-granted", Long.toString(nowSeconds));
      }
    }
    if (standby != null) {
      state.set("standby", standby.toString());
    }
    statusChanged();
  }

  /** Clears history (L-39); see {@link HistoryCleaner#clear}. */
  void clearHistory(String resource, String node, boolean failuresOnly) {
    new HistoryCleaner(cib, status).clear(resource, node, failuresOnly);
    statusChanged();
  }

  /**
   * Returns whether a resource in the history is configured: directly, as part of a bundle, or as a
   * connection.
   */
  boolean isConfigured(String instance) {
    return new HistoryCleaner(cib, status).isConfigured(instance);
  }

  /**
   * Causes unconfigured resources that may be running to be stopped; see {@link
   * HistoryCleaner#stopUnprobed}.
   */
  void stopUnprobed(long nowSeconds) {
    new HistoryCleaner(cib, status).stopUnprobed(nowSeconds);
  }
}
