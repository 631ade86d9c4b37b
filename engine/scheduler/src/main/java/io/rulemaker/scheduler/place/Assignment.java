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

/** Assigns every resource to a node (phase 12, PL-20, PL-21; chapters 03 to 05). */
public final class Assignment {
  private Assignment() {}

  /** Assigns all resources, and reports their scores to a listener (PL-51, CL-43, BR-24). */
  public static void assignAll(Cluster cluster, ScoreListener scores) {
    for (Node node : cluster.nodes) {
      node.remaining.clear();
      node.remaining.putAll(node.utilization);
      scores.capacity("Original", node, node.utilization);
    }
    try (AssignmentRun run = new AssignmentRun(cluster, scores)) {
      assignAll(run);
    }
    cluster.nodes.forEach(node -> scores.capacity("Remaining", node, node.remaining));
  }

  private static void assignAll(AssignmentRun run) {
    Cluster cluster = run.cluster;
    if (cluster.options().placementStrategy != Options.Placement.DEFAULT) {
      ResourceOrder.sort(run);
    }
    if (cluster.hasRemoteNodes()) {
      // Assign connections first: they determine which remote nodes are available.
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
    cluster.primitives().forEach(Assignment::chooseRole);
    run.finish();
  }

  private static boolean isConnection(Resource resource) {
    return resource instanceof Primitive primitive && primitive.connectsTo() != null;
  }

  /**
   * Sets the next role if it is still unknown: Started if the primitive has a node, and otherwise
   * Stopped.
   */
  private static void chooseRole(Primitive primitive) {
    Placement placement = primitive.placement;
    if (placement.nextRole() == Role.UNKNOWN) {
      placement.setNextRole(placement.assigned() == null ? Role.STOPPED : Role.STARTED);
    }
  }
}
