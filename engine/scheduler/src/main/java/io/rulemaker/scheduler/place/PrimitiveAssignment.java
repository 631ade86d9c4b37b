package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeScores;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.PlacementRecorder.Criterion;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.List;

/** Assigns a primitive after assigning its dependencies (PL-30, PL-31, PL-35). */
final class PrimitiveAssignment {
  private final AssignmentRun run;
  private final Cluster cluster;
  private final NodeChoice choice;

  PrimitiveAssignment(AssignmentRun run) {
    this.run = run;
    this.cluster = run.cluster;
    this.choice = new NodeChoice(run);
  }

  /**
   * Assigns a primitive.
   *
   * @return its node, or null if it gets no node or is already being assigned (a dependency loop)
   */
  Node assign(Primitive resource, Node prefer, boolean last) {
    if (resource.parent != null && !run.assigning.contains(resource.parent)) {
      run.assign(resource.parent, prefer, last);
    }
    if (resource.placement.decided()) {
      return resource.placement.assigned();
    }
    if (!run.assigning.add(resource)) {
      return null;
    }
    applyColocations(resource);
    applyRole(resource);
    run.reportScores("pcmk__primitive_assign", resource);
    choose(resource, prefer, last);
    run.assigning.remove(resource);
    if (resource.connectsTo() != null) {
      updateConnectedNode(resource, resource.connectsTo());
    }
    return resource.placement.assigned();
  }

  /**
   * Applies a resource's mandatory colocations and then its optional colocations. Each pass handles
   * the resource's primaries before its dependents.
   */
  private void applyColocations(Primitive resource) {
    List<Colocation> dependentColocations = ColocationLists.dependentColocations(resource);
    List<Colocation> primaryColocations = ColocationLists.primaryColocations(resource);
    applyPrimaries(resource, dependentColocations, true);
    mergeDependents(resource, primaryColocations, true);
    applyPrimaries(resource, dependentColocations, false);
    mergeDependents(resource, primaryColocations, false);
  }

  private void applyPrimaries(Primitive resource, List<Colocation> list, boolean mandatory) {
    for (int i = 0; i < list.size(); i++) {
      Colocation colocation = list.get(i);
      if (colocation.mandatory() == mandatory) {
        applyPrimary(resource, colocation);
      }
    }
  }

  /** Assigns the primary first, then applies its placement to the resource (PL-31). */
  private void applyPrimary(Primitive resource, Colocation colocation) {
    boolean mayBeUndone =
        colocation.dependentRole() == Role.PROMOTED
            || (colocation.score() < 0 && !colocation.mandatory());
    NodeTable before = mayBeUndone ? resource.placement.allowed().copy() : null;
    if (!colocation.primary().placement.decided()) {
      run.assign(colocation.primary(), null, true);
    }
    run.effects.apply(resource, colocation.primary(), colocation);
    if (mayBeUndone && !resource.placement.allowed().hasUsableNode()) {
      resource.placement.allow(before);
      run.recorder.colocationSkipped(resource, colocation);
    }
  }

  private void mergeDependents(Primitive resource, List<Colocation> list, boolean mandatory) {
    for (Colocation colocation : list) {
      if (colocation.mandatory() == mandatory) {
        PreferenceMerge.addDependent(run, resource, colocation, false);
      }
    }
  }

  private void applyRole(Primitive resource) {
    if (resource.placement.nextRole() == Role.STOPPED) {
      NodeScores.ban(cluster, resource, null, "target-role");
    } else if (resource.placement.nextRole().above(resource.role())
        && !cluster.quorate
        && cluster.noQuorumPolicy() == Options.QuorumPolicy.FREEZE) {
      resource.placement.setNextRole(resource.role());
    }
  }

  private void choose(Primitive resource, Node prefer, boolean last) {
    if (cluster.options().fencingEnabled && !cluster.fencingAvailable()) {
      // Fencing is enabled but no device exists, so no resource may start or stop (F-11).
      resource.placement.markUnmanaged();
    }
    if (!resource.isManaged()) {
      stay(resource, last);
    } else if (cluster.options().stopAllResources) {
      NodeAssigner.assignToNoNode(resource, last);
      run.recorder.chosen(resource, null, null, Criterion.NOT_WANTED);
    } else {
      choice.choose(resource, prefer, last);
    }
  }

  /** Keeps an unmanaged resource on its current node, even if that node is unavailable. */
  private void stay(Primitive resource, boolean last) {
    resource.placement.setNextRole(resource.role());
    Node current = resource.currentNode();
    if (current == null) {
      NodeAssigner.assignToNoNode(resource, last);
      run.recorder.chosen(resource, null, null, Criterion.NOT_WANTED);
    } else {
      // Use the node's base score. An unmanaged resource ignores its own bans, so those bans must
      // not affect its dependents.
      NodeAssigner.place(resource, current, current.baseScore());
      run.scores.utilization(resource, current);
      run.recorder.chosen(resource, current, null, Criterion.UNMANAGED);
    }
  }

  /**
   * Marks a remote node as online if its connection will run, and otherwise as shutting down (PL-30
   * step 10).
   */
  private static void updateConnectedNode(Primitive connection, Node node) {
    if (connection.placement.assigned() != null
        && connection.placement.nextRole() != Role.STOPPED) {
      node.online(true);
      if (node.unseen()) {
        node.unclean(false);
      }
    } else {
      node.shutDown();
    }
  }
}
