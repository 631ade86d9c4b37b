package io.rulemaker.controller.status;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.transition.GraphAction;
import java.util.HashSet;
import java.util.Set;

/** Formats resource names and action descriptions during a transition (SO-31). */
public final class ActionNames {
  private final Set<String> known;

  /** Creates a formatter for a cluster with the given {@link #resourceNames}. */
  public ActionNames(Set<String> known) {
    this.known = known;
  }

  /** Collects the resource names known to the scheduler: ids and history ids. */
  public static Set<String> resourceNames(Cluster cluster) {
    Set<String> names = new HashSet<>();
    for (Resource resource : cluster.resourcesById.values()) {
      names.add(resource.id);
      names.add(resource.historyId());
      if (cluster.options().isRulemakerCluster() && !resource.isUnique()) {
        // A numbered history belongs to a formerly unique instance, not to this one (ST-19a).
        names.add(InstanceIds.stripInstanceNumber(resource.id));
      }
    }
    return names;
  }

  /**
   * Returns the name of an action's resource: its ID if the scheduler knows a resource by that
   * name, otherwise its {@code long-id}, which includes the clone instance number.
   */
  public String resource(GraphAction action) {
    GraphAction.Instance primitive = action.primitive();
    return known.contains(primitive.id()) || primitive.longId() == null
        ? primitive.id()
        : primitive.longId();
  }

  public String line(GraphAction action) {
    if (action.isPseudo()) {
      return "Pseudo action:   " + action;
    }
    if (action.isResourceOperation()) {
      return resourceLine(action);
    }
    if (action.isFencing()) {
      return "Fencing " + action.node() + " (" + action.meta().get("stonith_action") + ")";
    }
    String resource = action.primitive() == null ? "" : " for " + action.primitive().id();
    return "Cluster action:  " + action.task() + resource + " on " + action.node();
  }

  private String resourceLine(GraphAction action) {
    boolean showInterval = action.intervalMs() > 0 && !action.isOmittedFromHistory();
    return String.format("Resource action: %-15s ", resource(action))
        + action.task()
        + (showInterval ? "=" + action.intervalMs() : "")
        + " on "
        + action.node();
  }
}
