package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Role;
import java.util.Set;

/** The primitives that must stop in one decision, although the configuration lets them run. */
public final class ForcedStops {
  private boolean any;

  private ForcedStops() {}

  public static ForcedStops of(Cluster cluster) {
    return cluster.part(ForcedStops.class, unused -> new ForcedStops());
  }

  /** Stops some primitives. Call between observing a cluster and deciding. */
  public static void apply(Cluster cluster, Set<String> ids) {
    of(cluster).any = !ids.isEmpty();
    cluster.primitives().stream()
        .filter(each -> ids.contains(each.id))
        .forEach(each -> each.placement.setNextRole(Role.STOPPED));
  }

  /** Returns whether another decision must follow, to start them again. */
  public boolean exist() {
    return any;
  }
}
