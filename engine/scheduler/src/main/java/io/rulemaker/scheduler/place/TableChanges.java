package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Resource;

/**
 * Reports score table changes to the recorder. Tables are compared only while reasons are being
 * recorded.
 */
final class TableChanges {
  private TableChanges() {}

  /**
   * Records the changes that a colocation made to a resource's table.
   *
   * @param fromDependent true if the change comes from the dependent's preferences, false if from
   *     the primary's placement
   */
  static void colocated(
      AssignmentRun run,
      Resource resource,
      Colocation by,
      NodeTable before,
      boolean fromDependent) {
    if (run.recording()) {
      NodeTable after = resource.placement.allowed();
      for (Node node : after.nodes()) {
        if (after.contains(node)
            && (!before.contains(node) || before.score(node) != after.score(node))) {
          run.recorder.colocated(
              resource, by, node, before.scoreOrBanned(node), after.score(node), fromDependent);
        }
      }
    }
  }

  /**
   * Returns a copy of the table for later comparison, or null if reasons are not being recorded.
   */
  static NodeTable before(AssignmentRun run, Resource resource) {
    return run.recording() ? resource.placement.allowed().copy() : null;
  }
}
