package io.rulemaker.scheduler.model;

import java.util.List;

/** Determines the node on which a resource is considered to be running (PL-4, PL-42). */
public final class CurrentNode {
  private CurrentNode() {}

  /** Returns the current node (PL-4), or null if the resource is not active. */
  public static Node of(Resource resource) {
    List<Node> active = resource.seen.activeOn;
    Node source = resource.migrationSource();
    if (source != null && active.contains(source)) {
      return source;
    }
    if (active.isEmpty()) {
      return null;
    }
    if (!resource.config.needsFencing()) {
      for (Node node : active) {
        if (node.online() && !node.unclean()) {
          return node;
        }
      }
    }
    return active.get(0);
  }
}
