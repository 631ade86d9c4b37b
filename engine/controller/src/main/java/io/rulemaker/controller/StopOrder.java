package io.rulemaker.controller;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Require;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of stops and demotions that satisfies the configured orderings. An executor follows it
 * when it has no leader.
 *
 * @param steps the operations that take part in an ordering; all others may run at any time
 */
public record StopOrder(List<Step> steps) {
  public static final StopOrder NONE = new StopOrder(List.of());

  public StopOrder {
    steps = Require.copyOrEmpty(steps, "steps");
  }

  /** The stop or the demotion of a primitive, which is identified without an instance number. */
  public record Step(String resource, boolean demotes) {
    public Step {
      Require.name(resource, "resource");
    }
  }

  /** Extracts the order from the working set of a decision. */
  static StopOrder of(Cluster cluster) {
    Map<Step, Set<Step>> successors = new LinkedHashMap<>();
    for (Ordering ordering : cluster.orderings) {
      if (ordering.isBetweenResources()) {
        List<Step> later = steps(ordering.thenResource(), ordering.thenTask());
        for (Step first : steps(ordering.firstResource(), ordering.firstTask())) {
          successors.computeIfAbsent(first, any -> new LinkedHashSet<>()).addAll(later);
        }
        later.forEach(step -> successors.computeIfAbsent(step, any -> new LinkedHashSet<>()));
      }
    }
    successors.forEach(
        (step, later) -> {
          Step stop = new Step(step.resource(), false);
          if (step.demotes() && successors.containsKey(stop)) {
            later.add(stop);
          }
        });
    return new StopOrder(sorted(successors));
  }

  private static List<Step> steps(@Nullable Resource resource, @Nullable Task task) {
    if (resource == null || task == null || !Tasks.deactivates(Tasks.atomic(task))) {
      return List.of();
    }
    return new TreeSet<>(Dependencies.primitivesOf(resource))
        .stream().map(id -> new Step(id, Tasks.atomic(task) == Task.DEMOTE)).toList();
  }

  /** Sorts topologically. The steps that a cycle blocks come last. */
  private static List<Step> sorted(Map<Step, Set<Step>> successors) {
    Map<Step, Integer> waiting = new HashMap<>();
    successors.values().forEach(later -> later.forEach(it -> waiting.merge(it, 1, Integer::sum)));
    Deque<Step> ready = new ArrayDeque<>(successors.keySet());
    ready.removeIf(waiting::containsKey);
    Set<Step> order = new LinkedHashSet<>();
    while (!ready.isEmpty()) {
      Step step = ready.remove();
      order.add(step);
      for (Step later : successors.getOrDefault(step, Set.of())) {
        if (waiting.merge(later, -1, Integer::sum) == 0) {
          ready.add(later);
        }
      }
    }
    order.addAll(successors.keySet());
    return new ArrayList<>(order);
  }

  /** Returns the position of an instance's stop or demotion; -1 if it is not ordered. */
  public int position(String instance, Task task) {
    return steps.indexOf(new Step(InstanceIds.stripInstanceNumber(instance), task == Task.DEMOTE));
  }
}
