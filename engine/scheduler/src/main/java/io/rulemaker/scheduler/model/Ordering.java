package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Task;

/**
 * A stored ordering, applied once all actions have been created (OG-1). Each side is either a
 * single action or all of a resource's actions for a non-recurring task.
 *
 * @param firstResource the resource of the first action; null if it has none
 * @param first the first action; null to look it up by its task
 * @param thenResource the resource of the second action; null if it has none
 * @param then the second action; null to look it up by its task
 * @param kinds the {@link Kind} flags
 */
public record Ordering(
    Resource firstResource,
    Task firstTask,
    Action first,
    Resource thenResource,
    Task thenTask,
    Action then,
    int kinds) {

  /**
   * Excludes the orderings that the scheduler derives for probes, migrations and anti-colocations.
   */
  public boolean isBetweenResources() {
    return first == null
        && then == null
        && firstResource != thenResource
        && !firstResource.isAncestorOf(thenResource)
        && !thenResource.isAncestorOf(firstResource)
        && (kinds & Kind.ANTI) == 0
        && firstTask != Task.MONITOR
        && (thenTask == Task.START || thenTask == Task.PROMOTE || Tasks.deactivates(thenTask));
  }
}
