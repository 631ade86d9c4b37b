package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.status.RecordedEvent.Type;
import java.util.HashMap;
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
  private Map<String, StateChange> changes;
  private Map<String, StateChange> starts;

  /** When each node last joined, in epoch seconds. */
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
    StateChange last = changes.get(resource.historyId());
    if (last == null || !last.active() || !lost(last.node())) {
      return null;
    }
    return last.since() >= joins.getOrDefault(last.node(), 0L) ? last.node() : null;
  }

  private static boolean lost(Node node) {
    return !node.online();
  }

  /** Returns the last start of a resource, or null if there was none. */
  public StateChange lastStart(Primitive resource) {
    read();
    return starts.get(resource.historyId());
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

  private void add(RecordedEvent event) {
    Node node = cluster.nodes.named(event.node());
    boolean started = event.type() == Type.START;
    boolean active = started || event.type() == Type.RESOURCE_LOST;
    if (event.type() == Type.NODE_JOINED) {
      joins.put(node, event.timeMs() / 1000);
    } else if (node != null && (active || event.type() == Type.STOP)) {
      StateChange change = new StateChange(node, event.timeMs() / 1000, active);
      changes.merge(event.resource(), change, StateChange::later);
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
      changes.merge(history.id, change, StateChange::later);
      if (operation.is(Task.START) || operation.is(Task.MIGRATE_FROM)) {
        starts.merge(history.id, change, StateChange::later);
      }
    }
  }
}
