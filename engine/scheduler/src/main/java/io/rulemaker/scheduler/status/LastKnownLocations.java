package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.RecordedEvent.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines where resources last ran. With fencing disabled, the history of a lost node is not
 * replayed (ST-15), but operators still need to know which resources were running there. Fencing
 * clears a node's operation history, so the event history is read as well.
 */
public final class LastKnownLocations {
  /**
   * A resource's state change on a node.
   *
   * @param since the time of the change in epoch seconds
   * @param active whether the resource was running there afterwards
   */
  public record StateChange(Node node, long since, boolean active) {
    private static StateChange later(StateChange known, StateChange next) {
      return next.since >= known.since ? next : known;
    }
  }

  private final Cluster cluster;

  /** The last change of each resource on each node, in the order in which they were read. */
  private Map<String, Map<Node, StateChange>> changes;

  private Map<String, StateChange> starts;
  private final Map<String, StateChange> promotions = new HashMap<>();
  private final Map<String, Node> lostWhilePromoted = new HashMap<>();

  /** The time at which each node last joined, in epoch seconds. */
  private final Map<Node, Long> joins = new HashMap<>();

  public LastKnownLocations(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the lost node on which a resource was last running. Returns null if the resource never
   * ran, was stopped, or last ran on a node that is not lost.
   */
  public Node findLostHost(Primitive resource) {
    if (changes == null && cluster.nodes.stream().noneMatch(LastKnownLocations::lost)) {
      return null;
    }
    read();
    Collection<StateChange> all = changes.getOrDefault(name(resource), Map.of()).values();
    if (resource.isUnique()) {
      return all.stream()
          .reduce(StateChange::later)
          .filter(this::isLoss)
          .map(StateChange::node)
          .orElse(null);
    }
    // Anonymous instances share a name, so match the nth inactive instance to the nth lost node.
    List<Primitive> instances =
        resource.top().primitives().stream().filter(p -> name(p).equals(name(resource))).toList();
    return all.stream()
        .filter(this::isLoss)
        .map(StateChange::node)
        .filter(node -> instances.stream().noneMatch(p -> p.seen.activeOn.contains(node)))
        .skip(
            instances.stream().takeWhile(p -> p != resource).filter(p -> !p.seen.active()).count())
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns whether a change left the resource active on a node that is now offline and has not
   * rejoined since the change.
   */
  private boolean isLoss(StateChange last) {
    return last.active()
        && lost(last.node())
        && last.since() >= joins.getOrDefault(last.node(), 0L);
  }

  /** Returns the role that a resource had on a node when that node was lost. */
  public Role lostRole(Primitive resource, Node node) {
    read();
    return node == lostWhilePromoted.get(name(resource)) ? Role.PROMOTED : Role.STARTED;
  }

  /** Returns the id under which the operation and event histories record a resource. */
  static String name(Primitive resource) {
    return resource.isUnique()
        ? resource.historyId()
        : InstanceIds.stripInstanceNumber(resource.id);
  }

  private static boolean lost(Node node) {
    return !node.online();
  }

  /** Returns the last start of a resource, or null if there was none. */
  public StateChange lastStart(Primitive resource) {
    read();
    return starts.get(name(resource));
  }

  /**
   * Returns the node and time at which a resource was last known to be promoted, or null if it
   * never was. Anonymous instances share this record.
   */
  public StateChange lastPromotion(Primitive resource) {
    read();
    return promotions.get(name(resource));
  }

  private void read() {
    if (changes != null) {
      return;
    }
    changes = new HashMap<>();
    starts = new HashMap<>();
    RecordedHistories recorded = RecordedHistories.of(cluster);
    for (Element state : cluster.nodeStates()) {
      Node node = NodeStateReader.nodeOf(cluster, state);
      HistoryTable table = recorded.of(state);
      for (int i = 0; node != null && i < table.size(); i++) {
        if (!table.idle(i)) {
          add(node, table.history(i));
        }
      }
    }
    RecordedEvent.in(cluster.cib).forEach(this::add);
  }

  private void add(String resource, StateChange change) {
    Map<Node, StateChange> byNode = changes.computeIfAbsent(resource, id -> new LinkedHashMap<>());
    StateChange known = byNode.remove(change.node());
    byNode.put(change.node(), known == null ? change : StateChange.later(known, change));
  }

  private void add(RecordedEvent event) {
    Node node = cluster.nodes.named(event.node());
    boolean started = event.type() == Type.START;
    boolean active = started || event.type() == Type.RESOURCE_LOST;
    if (event.type() == Type.RESOURCE_LOST && event.detail().equals(Role.PROMOTED.name())) {
      lostWhilePromoted.put(event.resource(), node);
    }
    // A demotion also identifies a primary that the cluster found promoted.
    if (node != null && (event.type() == Type.PROMOTION || event.type() == Type.DEMOTION)) {
      promotions.put(event.resource(), new StateChange(node, event.timeMs() / 1000, true));
    }
    if (event.type() == Type.NODE_JOINED) {
      joins.put(node, event.timeMs() / 1000);
    } else if (node != null && (active || event.type() == Type.STOP)) {
      StateChange change = new StateChange(node, event.timeMs() / 1000, active);
      add(event.resource(), change);
      if (started) {
        starts.merge(event.resource(), change, StateChange::later);
      }
    }
  }

  private void add(Node node, RecordedHistory history) {
    for (OperationEntry operation : history.operations()) {
      if (operation.recurring() || !operation.isStateRevealing() || operation.exitCode() != 0) {
        continue;
      }
      boolean active = !operation.is(Task.STOP) && !operation.is(Task.MIGRATE_TO);
      StateChange change = new StateChange(node, operation.changedAt(), active);
      add(history.id, change);
      if (operation.is(Task.START) || operation.is(Task.MIGRATE_FROM)) {
        starts.merge(history.id, change, StateChange::later);
      } else if (operation.is(Task.PROMOTE)) {
        promotions.merge(history.id, change, StateChange::later);
      }
    }
  }
}
