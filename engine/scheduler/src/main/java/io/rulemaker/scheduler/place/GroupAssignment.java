package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;

/** Assigns the members of a group in order (PL-42). */
final class GroupAssignment {

  private GroupAssignment() {}

  /**
   * Assigns the members of a group to nodes.
   *
   * @return the node of the first assigned member, or null if no member was assigned. Always null
   *     for a group with {@code collocated=false}, so clone instances of such a group do not count
   *     toward the per-node instance limit.
   */
  static Node assign(AssignmentRun run, Group group, Node prefer, boolean last) {
    if (group.parent != null && !run.assigning.contains(group.parent)) {
      run.assign(group.parent, prefer, last);
    }
    if (group.placement.decided()) {
      return nodeOf(group);
    }
    if (!run.assigning.add(group)) {
      return null;
    }
    run.reportScores("pcmk__group_assign", group);
    for (Primitive member : group.members) {
      run.assign(member, prefer, last);
    }
    group.placement.setNextRole(group.members.get(0).placement.nextRole());
    run.assigning.remove(group);
    group.placement.decide();
    return nodeOf(group);
  }

  private static Node nodeOf(Group group) {
    return group.colocated() ? Instances.firstAssigned(group).placement.assigned() : null;
  }
}
