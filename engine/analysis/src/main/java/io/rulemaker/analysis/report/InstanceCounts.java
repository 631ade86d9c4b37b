package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;

/**
 * Counts of resource instances (SO-5, ST-58).
 *
 * @param total the number of primitives at any nesting level; removed ones count only while they
 *     are running
 * @param disabled the number disabled by their target role
 * @param blocked the number blocked by a failure
 */
public record InstanceCounts(int total, int disabled, int blocked) {

  /** Counts a cluster's instances. */
  public static InstanceCounts of(Cluster cluster) {
    int total = 0;
    int disabled = 0;
    int blocked = 0;
    for (Resource resource : cluster.resources) {
      for (Primitive primitive : resource.primitives()) {
        if (primitive.seen.removed() && !primitive.role().above(Role.STOPPED)) {
          continue;
        }
        total++;
        if (primitive.config.disabled()) {
          disabled++;
        }
        if (primitive.isBlocked()) {
          blocked++;
        }
      }
    }
    return new InstanceCounts(total, disabled, blocked);
  }

  /** Returns whether any are disabled or blocked. */
  public boolean hasDisabledOrBlocked() {
    return disabled > 0 || blocked > 0;
  }

  @Override
  public String toString() {
    return disabled
        + " of "
        + total
        + " resource instances DISABLED and "
        + blocked
        + " BLOCKED from further action due to failure";
  }
}
