package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Placement;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.List;
import java.util.function.Function;

/** Queries the node, role and state of an instance, whether it is a primitive or a group. */
public final class Instances {
  private Instances() {}

  /** Returns the first assigned member of a group; otherwise the resource itself. */
  static Resource firstAssigned(Resource resource) {
    for (Resource member : members(resource)) {
      if (member.placement.assigned() != null) {
        return member;
      }
    }
    return resource;
  }

  /**
   * Returns the node to which the resource or its members are assigned, or null if there is no such
   * node or more than one.
   */
  public static Node onlyAssigned(Resource resource) {
    return only(resource, Placement::assigned);
  }

  /**
   * Like {@link #onlyAssigned}, but uses the initial assignments, which ordering constraints may
   * later clear (CL-40).
   */
  static Node onlyInitiallyAssigned(Resource resource) {
    return only(resource, Placement::initiallyAssigned);
  }

  private static Node only(Resource resource, Function<Placement, Node> nodeOf) {
    Node only = null;
    for (Resource member : members(resource)) {
      Node node = nodeOf.apply(member.placement);
      if (node != null && only != null && node != only) {
        return null;
      }
      only = node != null ? node : only;
    }
    return only;
  }

  /** Returns whether the resource or any of its members is blocked by a failure. */
  static boolean isBlocked(Resource resource) {
    return resource.isBlocked()
        || (resource instanceof Group group
            && group.members.stream().anyMatch(Resource::isBlocked));
  }

  static boolean isFailed(Resource resource) {
    return resource.hasFailed() || members(resource).stream().anyMatch(Resource::hasFailed);
  }

  static Role nextRole(Resource resource) {
    return highestRole(resource, part -> part.placement.nextRole());
  }

  static Role currentRole(Resource resource) {
    return highestRole(resource, Resource::role);
  }

  /**
   * Returns an instance's role. A group has the highest role of its members, and a bundle container
   * has the role of its inner instance (BR-17).
   */
  private static Role highestRole(Resource resource, Function<Resource, Role> roleOf) {
    Primitive inner = resource.parent instanceof Bundle bundle ? bundle.instanceIn(resource) : null;
    Role highest = Role.UNKNOWN;
    for (Resource member : members(inner == null ? resource : inner)) {
      Role role = roleOf.apply(member);
      highest = role.above(highest) ? role : highest;
    }
    return highest;
  }

  private static List<? extends Resource> members(Resource resource) {
    return resource instanceof Group group ? group.members : List.of(resource);
  }
}
