package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.summary.TransitionSummary;
import io.rulemaker.scheduler.summary.TransitionSummary.Row;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adapts the scheduler's summary to the actions that can run. */
final class PlannedSummary {
  private PlannedSummary() {}

  /**
   * Marks the rows as blocked of whose actions none can run. They are omitted instead if the next
   * decision may have no deadlock, because that lists them again. For the same reason, a restart or
   * move that only gets as far as its stop is listed as that.
   */
  static TransitionSummary of(Decision scheduled, Deadlock deadlock) {
    if (scheduled.graph().actions().stream()
        .allMatch(it -> deadlock.executable().contains(it.id()))) {
      return scheduled.summary();
    }
    Map<Resource, Boolean> runs = new IdentityHashMap<>();
    for (GraphAction action : scheduled.graph().actions()) {
      if (action.isResourceOperation()
          && (action.type().isActivating() || Tasks.deactivates(action.type()))) {
        Resource resource = scheduled.cluster().actions.get(action.id() - 1).resource;
        runs.merge(resource, deadlock.executable().contains(action.id()), Boolean::logicalOr);
      }
    }
    boolean listedLater = deadlock.mayResolve();
    Set<Resource> stopsOnly = resourcesOf(scheduled, Task.START, deadlock.stuck().stream());
    stopsOnly.retainAll(
        resourcesOf(
            scheduled,
            Task.STOP,
            scheduled.graph().actions().stream()
                .filter(it -> deadlock.executable().contains(it.id()))));
    List<Row> rows = new ArrayList<>();
    for (Row row : scheduled.summary().rows()) {
      if (listedLater && stopsOnly.contains(row.resource()) && row.from() != null) {
        rows.add(
            new Row(
                "Stop",
                row.resource(),
                row.role(),
                Role.STOPPED,
                row.from(),
                null,
                row.reason(),
                false));
      } else if (runs.getOrDefault(row.resource(), true)) {
        rows.add(row);
      } else if (!listedLater) {
        rows.add(
            new Row(
                row.kind(),
                row.resource(),
                row.role(),
                row.nextRole(),
                row.from(),
                row.to(),
                row.reason(),
                true));
      }
    }
    return new TransitionSummary(scheduled.summary().fencings(), rows);
  }

  private static Set<Resource> resourcesOf(
      Decision scheduled, Task task, Stream<GraphAction> actions) {
    return actions
        .filter(action -> action.isResourceOperation() && action.is(task))
        .map(action -> scheduled.cluster().actions.get(action.id() - 1).resource)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
