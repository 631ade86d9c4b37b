package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;

/**
 * Determines whether a dependent's preferences influence the placement of its primary (PL-25,
 * BR-13).
 */
final class ColocationInfluence {
  private ColocationInfluence() {}

  /** Returns whether the colocation influences its own primary. */
  static boolean has(Colocation colocation) {
    return has(colocation, colocation.primary());
  }

  /**
   * Returns whether the colocation influences the given primary, for example one clone instance. An
   * inactive primary can always be influenced, because nothing has to move.
   */
  static boolean has(Colocation colocation, Resource primary) {
    if (followsRunningContainer(colocation, primary)) {
      return false;
    }
    return colocation.influence() || !primary.seen.active();
  }

  /**
   * Returns whether the dependent is the connection to a healthy, running bundle container. Such a
   * container is not moved to suit its connection (BR-13).
   */
  private static boolean followsRunningContainer(Colocation colocation, Resource primary) {
    return colocation.dependent() instanceof Primitive connection
        && connection.connectsTo() != null
        && connection.launcher() == primary
        && connection.enclosingBundle() != null
        && !primary.hasFailed()
        && primary.seen.activeOn.size() == 1;
  }
}
