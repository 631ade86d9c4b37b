package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.List;

/**
 * Counts of resource instances (SO-5, ST-58).
 *
 * @param total the number of primitives at any nesting level; a primitive that was removed from the
 *     configuration counts only while it is running
 * @param disabled the number of primitives disabled by their target role
 * @param blocked the number of primitives blocked by a failure
 */
public record InstanceCounts(int total, int disabled, int blocked) {

  public static InstanceCounts of(Cluster cluster) {
    List<Primitive> counted =
        cluster.primitives().stream()
            .filter(each -> !each.seen.removed() || each.role().above(Role.STOPPED))
            .toList();
    return new InstanceCounts(
        counted.size(),
        (int) counted.stream().filter(each -> each.config.disabled()).count(),
        (int) counted.stream().filter(Primitive::isBlocked).count());
  }

  public boolean hasDisabledOrBlocked() {
    return disabled > 0 || blocked > 0;
  }

  @Override
  public String toString() {
    return "%s of %s resource instances DISABLED and %s BLOCKED from further action due to failure"
        .formatted(disabled, total, blocked);
  }
}
