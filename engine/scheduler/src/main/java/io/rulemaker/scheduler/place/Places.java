package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.function.Function;

/** Queries the assigned node and role of an instance, whether it is a primitive or a group. */
final class Places {
  private Places() {}

  /**
   * Returns the node of a primitive or of a group's first assigned member, or null if there is
   * none.
   */
  static Node firstAssigned(Resource resource) {
    if (resource instanceof Group group) {
      for (Primitive member : group.members) {
        if (member.placement.assigned() != null) {
          return member.placement.assigned();
        }
      }
      return null;
    }
    return resource.placement.assigned();
  }

  /**
   * Returns the single node to which the resource or its members are assigned, or null if there is
   * none or more than one.
   */
  static Node onlyAssigned(Resource resource) {
    return only(resource, part -> part.placement.assigned());
  }

  /**
   * Like {@code onlyAssigned}, but uses the assignment from before ordering constraints unassigned
   * any resource (CL-40).
   */
  static Node onlyInitiallyAssigned(Resource resource) {
    return only(
        resource,
        part ->
            part.placement.unassignedFrom() != null
                ? part.placement.unassignedFrom()
                : part.placement.assigned());
  }

  private static Node only(Resource resource, Function<Resource, Node> nodeOf) {
    if (!(resource instanceof Group group)) {
      return nodeOf.apply(resource);
    }
    Node only = null;
    for (Primitive member : group.members) {
      Node node = nodeOf.apply(member);
      if (node != null && only != null && node != only) {
        return null;
      }
      only = node != null ? node : only;
    }
    return only;
  }

  /** Returns the score that an instance had on its node at the time of assignment. */
  static int assignedScore(Resource resource) {
    if (resource instanceof Group group) {
      for (Primitive member : group.members) {
        if (member.placement.assigned() != null) {
          return member.placement.assignedScore();
        }
      }
    }
    return resource.placement.assignedScore();
  }

  /** Returns whether the resource or any of its members is blocked by a failure. */
  static boolean isBlocked(Resource resource) {
    if (resource instanceof Group group) {
      for (Primitive member : group.members) {
        if (member.isBlocked()) {
          return true;
        }
      }
    }
    return resource.isBlocked();
  }

  /** Returns whether the resource or any of its members has failed. */
  static boolean isFailed(Resource resource) {
    if (resource instanceof Group group) {
      for (Primitive member : group.members) {
        if (member.hasFailed()) {
          return true;
        }
      }
    }
    return resource.hasFailed();
  }

  /**
   * Returns the next role. For a container this is the role of the instance inside it (BR-17), and
   * for a group the highest role of its members.
   */
  static Role nextRole(Resource resource) {
    if (!(resource instanceof Group group)) {
      return inside(resource).placement.nextRole();
    }
    Role highest = Role.UNKNOWN;
    for (Primitive member : group.members) {
      highest = member.placement.nextRole().above(highest) ? member.placement.nextRole() : highest;
    }
    return highest;
  }

  /**
   * Returns the current role. For a container this is the role of the instance inside it, and for a
   * group the highest role of its members.
   */
  static Role currentRole(Resource resource) {
    if (!(resource instanceof Group group)) {
      return inside(resource).role();
    }
    Role highest = Role.UNKNOWN;
    for (Primitive member : group.members) {
      highest = member.role().above(highest) ? member.role() : highest;
    }
    return highest;
  }

  private static Resource inside(Resource resource) {
    if (resource.parent instanceof Bundle bundle) {
      Bundle.Replica replica = bundle.replicaOf(resource);
      if (replica != null && replica.container() == resource && replica.instance() != null) {
        return replica.instance();
      }
    }
    return resource;
  }
}
