package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.status.HistoryEntry;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.controller.status.OperationHistory;
import io.rulemaker.scheduler.model.AgentName;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Skips the actions of the scheduler's graph that would repeat or undo others. */
final class RedundantActions {
  private final GraphEditor graph;
  private final Cluster cluster;

  /** The starts and stops, by the history in which they are recorded. */
  private final Map<HistoryId, List<GraphAction>> byHistory;

  /**
   * The histories of the active instances. Deleted instances of one clone have no common parent.
   */
  private final Set<HistoryId> active;

  private final Map<String, Map<String, List<OperationHistory>>> histories = new HashMap<>();

  private record HistoryId(String resource, String node) {
    static HistoryId of(GraphAction action) {
      return new HistoryId(action.primitive().id(), action.node());
    }
  }

  RedundantActions(GraphEditor graph, Cluster cluster) {
    this.graph = graph;
    this.cluster = cluster;
    this.byHistory =
        graph.operations(each -> each.is(Task.START) || each.is(Task.STOP)).stream()
            .collect(Collectors.groupingBy(HistoryId::of));
    this.active =
        cluster.primitives().stream()
            .flatMap(
                each ->
                    Stream.concat(each.seen.activeOn.stream(), each.seen.danglingSources.stream())
                        .map(node -> new HistoryId(each.historyId(), node.name)))
            .collect(Collectors.toSet());
  }

  void skip() {
    graph
        .operations(action -> action.is(Task.DEMOTE) && repeatsDemotion(action))
        .forEach(graph::skip);
    graph.operations(action -> action.is(Task.DELETE)).stream()
        .filter(deletion -> isObsolete(deletion) || erasesActiveHistory(deletion))
        .toList()
        .forEach(graph::skip);
    graph.operations(action -> action.is(Task.DELETE)).stream()
        .collect(Collectors.groupingBy(HistoryId::of, LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(this::keepBeforeStart);
  }

  /**
   * Returns whether an action would demote an instance that has just been demoted. The scheduler
   * demotes a multiple active resource on all its nodes if it is promoted on any. If each demote
   * changes an attribute, and thereby aborts the transition, the recovery would never end.
   */
  private boolean repeatsDemotion(GraphAction demotion) {
    return histories(demotion)
        .flatMap(history -> history.observations().stream())
        .max(Comparator.comparingLong(HistoryEntry::callId))
        .filter(entry -> entry.hasSucceeded(Task.DEMOTE))
        .isPresent();
  }

  /** Returns whether an action would delete a history that belongs to the configured agent. */
  private boolean isObsolete(GraphAction deletion) {
    AgentName agent = OperationHistoryWriter.agentOf(deletion.primitive());
    return !cluster.actions.get(deletion.id() - 1).resource.seen.removed()
        && histories(deletion).anyMatch(history -> history.agent().equals(agent));
  }

  /**
   * Returns whether an action would delete the history of an instance that is still active. The
   * scheduler requests that after a change of the agent, even if it cannot stop the instance.
   */
  private boolean erasesActiveHistory(GraphAction deletion) {
    Set<Integer> earlier = graph.predecessorsOf(List.of(deletion));
    return isActive(deletion)
        && sharing(deletion, Task.STOP).stream().noneMatch(stop -> earlier.contains(stop.id()))
        && histories(deletion)
            .flatMap(history -> history.entries().stream())
            .noneMatch(entry -> entry.hasSucceeded(Task.STOP));
  }

  private boolean isActive(GraphAction action) {
    return active.contains(HistoryId.of(action));
  }

  /**
   * Lets no deletion of one history follow the start that records the new agent. Clone instances
   * share a history ID, and each of them deletes that history on all nodes.
   */
  private void keepBeforeStart(List<GraphAction> deletions) {
    List<GraphAction> starts = sharing(deletions.get(0), Task.START);
    if (starts.isEmpty()) {
      return;
    }
    Set<Integer> later = graph.successorsOf(starts);
    GraphAction kept =
        deletions.stream().filter(each -> !later.contains(each.id())).findFirst().orElse(null);
    for (GraphAction deletion : deletions) {
      if (deletion.equals(kept)) {
        starts.forEach(start -> graph.require(deletion, start));
      } else {
        graph.skip(deletion);
      }
    }
  }

  /** Returns the actions with a task that are recorded in the same history as another action. */
  private List<GraphAction> sharing(GraphAction other, Task task) {
    return byHistory.getOrDefault(HistoryId.of(other), List.of()).stream()
        .filter(each -> each.is(task))
        .toList();
  }

  private Stream<OperationHistory> histories(GraphAction action) {
    return histories
        .computeIfAbsent(
            action.node(),
            node ->
                NodeState.of(cluster.cib, node).histories().stream()
                    .collect(Collectors.groupingBy(OperationHistory::resource)))
        .getOrDefault(action.primitive().id(), List.of())
        .stream();
  }
}
