package io.rulemaker.scheduler.status;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.HashMap;
import java.util.Map;

/**
 * Determines where resources last ran. With fencing disabled, the history of a lost node is not
 * replayed (ST-15), but operators still need to know which resources were running there.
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
    return last != null && last.active() && lost(last.node()) ? last.node() : null;
  }

  private static boolean lost(Node node) {
    return !node.remote && !node.online() && !node.historyRead();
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
