package io.rulemaker.controller;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.Actions;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the resources that would keep running while the primary under them is demoted. If an
 * ordering restarts a promoted instance, the scheduler leaves its promotion to the next decision,
 * and so does not restart what is ordered after that promotion.
 */
final class ExposedDependents {
  private ExposedDependents() {}

  /** Returns the IDs of those resources. */
  static List<String> in(Cluster cluster) {
    List<String> ids = new ArrayList<>();
    for (Ordering ordering : cluster.orderings) {
      if (ordering.firstTask() == Task.PROMOTE
          && ordering.thenTask() == Task.START
          && ordering.thenResource() != null
          && ordering.firstResource() != null
          && ordering.firstResource() != ordering.thenResource().top()
          && (ordering.kinds() & Kind.FORCE) != 0
          && (ordering.kinds() & Kind.ASYM) == 0) {
        for (Primitive primary : ordering.firstResource().primitives()) {
          if (losesRole(primary)) {
            ordering.thenResource().primitives().stream()
                .filter(
                    each -> each.isManaged() && each.seen.activeOn.contains(primary.currentNode()))
                .filter(each -> !isPlanned(each, Task.STOP))
                .forEach(each -> ids.add(each.id));
          }
        }
      }
    }
    return ids;
  }

  private static boolean losesRole(Primitive instance) {
    return instance.role() == Role.PROMOTED
        && instance.nextRole() == Role.PROMOTED
        && isPlanned(instance, Task.DEMOTE)
        && !isPlanned(instance, Task.PROMOTE);
  }

  private static boolean isPlanned(Primitive resource, Task task) {
    return Actions.withTask(resource, task, null).stream()
        .anyMatch(each -> each.inGraph() && each.required());
  }
}
