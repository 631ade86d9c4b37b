package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;

/** Determines whether resources are displayed as active (SO-10). */
final class Activity {
  private Activity() {}

  /** Returns whether any part of the resource is active. */
  static boolean isActive(Resource resource) {
    if (resource instanceof Primitive primitive) {
      return isActive(primitive);
    }
    for (Resource child : resource.children()) {
      if (isActive(child)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether every part of the resource is active. */
  static boolean isFullyActive(Resource resource) {
    if (resource instanceof Primitive primitive) {
      return isActive(primitive);
    }
    for (Resource child : resource.children()) {
      if (!isFullyActive(child)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isActive(Primitive primitive) {
    for (Node node : primitive.seen.activeOn) {
      if (node.unclean() || node.online() || !primitive.isManaged()) {
        return true;
      }
    }
    return false;
  }
}
