package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;

/** Reports the current score tables of resources to a listener (PL-51, CL-43, BR-24). */
final class ScoreTables {
  static final String PRIMITIVE = "pcmk__primitive_assign";
  static final String GROUP = "pcmk__group_assign";
  static final String CLONE = "pcmk__clone_assign";
  static final String BUNDLE = "pcmk__bundle_assign";

  private final ScoreListener listener;

  ScoreTables(ScoreListener listener) {
    this.listener = listener;
  }

  /** Reports one line for each node in a resource's table. Removed resources are skipped. */
  void of(String phase, Resource resource) {
    if (listener == ScoreListener.NONE || resource.seen.removed()) {
      return;
    }
    NodeTable table = resource.placement.allowed();
    for (Node node : table) {
      listener.allocation(phase, resource, node, table.score(node));
    }
  }

  /** Reports the tables of a resource and all its descendants. */
  void ofTree(String phase, Resource resource) {
    if (listener == ScoreListener.NONE || resource.seen.removed()) {
      return;
    }
    of(phase, resource);
    resource.children().forEach(child -> ofTree(phase, child));
  }
}
