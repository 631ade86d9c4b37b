package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import java.util.HashSet;
import java.util.Set;

/** Rules out live migrations for a reason that the CIB does not show. */
public final class MigrationBans {
  private final Set<Primitive> redefined = new HashSet<>();

  private MigrationBans() {}

  public static MigrationBans of(Cluster cluster) {
    return cluster.part(MigrationBans.class, any -> new MigrationBans());
  }

  void recordRedefinition(Primitive resource) {
    redefined.add(resource);
  }

  /** Returns whether a change of its parameters requires a restart of a resource. */
  public boolean isRedefined(Primitive resource) {
    return redefined.contains(resource);
  }

  /** Makes some primitives move by a restart. Call between observing a cluster and deciding. */
  public static void apply(Cluster cluster, Set<String> ids) {
    cluster.primitives().stream()
        .filter(each -> ids.contains(each.id))
        .forEach(each -> each.seen.disallowMigration());
  }
}
