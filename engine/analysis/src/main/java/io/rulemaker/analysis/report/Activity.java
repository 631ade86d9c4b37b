package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;

/** Determines whether resources are displayed as active (SO-10). */
public final class Activity {
  private Activity() {}

  /** Returns whether any part of the resource is active. */
  public static boolean isActive(Resource resource) {
    return resource.primitives().stream().anyMatch(Activity::runs);
  }

  /** Returns whether every part of the resource is active. */
  public static boolean isFullyActive(Resource resource) {
    return resource.primitives().stream().allMatch(Activity::runs);
  }

  /** Returns whether a resource is hidden, because it was removed and is no longer active. */
  public static boolean isGone(Resource resource) {
    return resource.seen.removed() && !isActive(resource);
  }

  private static boolean runs(Primitive primitive) {
    return primitive.seen.activeOn.stream()
        .anyMatch(node -> node.unclean() || node.online() || !primitive.isManaged());
  }
}
