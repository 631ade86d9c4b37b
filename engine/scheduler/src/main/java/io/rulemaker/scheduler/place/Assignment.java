package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Placement;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;

/** Phase 12: assigns every resource to a node (PL-20, PL-21; chapters 03 to 05). */
public final class Assignment {
  private Assignment() {}

  /**
   * Assigns all resources.
   *
   * @param scores receives the score lines as they are produced (PL-51, CL-43, BR-24)
   */
  public static void assignAll(Cluster cluster, ScoreListener scores) {
    for (Node node : cluster.nodes) {
      node.remaining.clear();
      node.remaining.putAll(node.utilization);
      scores.capacity("Original", node);
    }
    try (AssignmentRun run = new AssignmentRun(cluster, scores)) {
      assignAll(run);
    }
    for (Node node : cluster.nodes) {
      scores.capacity("Remaining", node);
    }
  }

  private static void assignAll(AssignmentRun run) {
    Cluster cluster = run.cluster;
    if (cluster.options().placementStrategy != Options.Placement.DEFAULT) {
      ResourceOrder.sort(run);
    }
    if (cluster.hasRemoteNodes()) {
      // Assign connections first: they determine whether remote nodes are available to other
      // resources.
      for (Resource resource : cluster.resources) {
        if (isConnection(resource)) {
          run.assign(resource, resource.migrationTarget(), true);
        }
      }
    }
    List<Resource> waiting = new ArrayList<>();
    for (Resource resource : cluster.resources) {
      if (run.waits(resource)) {
        waiting.add(resource);
      } else if (!isConnection(resource)) {
        run.assign(resource, null, true);
      }
    }
    waiting.forEach(resource -> run.assign(resource, null, true));
    for (Resource resource : cluster.resources) {
      resource.primitives().forEach(Assignment::chooseRole);
    }
  }

  private static boolean isConnection(Resource resource) {
    return resource instanceof Primitive primitive && primitive.connectsTo() != null;
  }

  /**
   * Sets the next role if it is still unknown: started if the primitive has a node, otherwise
   * stopped.
   */
  private static void chooseRole(Primitive primitive) {
    Placement placement = primitive.placement;
    if (placement.nextRole() == Role.UNKNOWN) {
      placement.become(placement.assigned() == null ? Role.STOPPED : Role.STARTED);
    }
  }
}
