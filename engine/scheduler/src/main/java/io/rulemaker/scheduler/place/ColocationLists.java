package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.constraint.OrderConstraints;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Maintains the sorted colocation lists of resources (PL-27) and computes the effective lists used
 * for assignment. A group's first member inherits the colocations in which the group is the
 * dependent, and its last member those in which the group is the primary (PL-28).
 */
public final class ColocationLists {
  /** Resources whose placement matters more come first (PL-27). */
  private static final Comparator<Resource> BY_IMPORTANCE =
      Comparator.<Resource>comparingInt(resource -> -resource.placement.priority())
          .thenComparingInt(ColocationLists::rankOfVariant)
          .thenComparing(resource -> resource.id);

  private static final Comparator<Colocation> BY_PRIMARY =
      Comparator.comparing(Colocation::primary, BY_IMPORTANCE);

  private static final Comparator<Colocation> BY_DEPENDENT =
      Comparator.comparing(Colocation::dependent, BY_IMPORTANCE);

  private ColocationLists() {}

  private static int rankOfVariant(Resource resource) {
    if (resource instanceof Bundle) {
      return 0;
    }
    if (resource instanceof Clone) {
      return resource.config.promotable() ? 1 : 2;
    }
    return resource instanceof Group ? 3 : 4;
  }

  /**
   * Stores a colocation. For a mandatory anti-colocation, also adds the orderings that keep the two
   * resources apart (PL §5, OG-11).
   */
  static void store(Cluster cluster, Colocation colocation) {
    cluster.colocate(colocation);
    insert(colocation.dependent().placement.dependentColocations, colocation, BY_PRIMARY);
    insert(colocation.primary().placement.primaryColocations, colocation, BY_DEPENDENT);
    if (colocation.score() <= -Score.INFINITY) {
      OrderConstraints.addForAntiColocation(cluster, colocation);
    }
  }

  /**
   * Stores a colocation implied by the resource structure. It matches by node name and applies to
   * any role.
   */
  static void storeImplicit(
      Cluster cluster,
      String name,
      Resource dependent,
      Resource primary,
      int score,
      boolean influence) {
    store(
        cluster,
        new Colocation(
            name,
            dependent,
            primary,
            score,
            NodeAttributeResolver.NAME,
            Role.UNKNOWN,
            Role.UNKNOWN,
            influence,
            false,
            cluster.colocations.size()));
  }

  /**
   * Inserts before the first element that is not smaller, so the newest of equal elements comes
   * first.
   */
  private static void insert(
      List<Colocation> list, Colocation colocation, Comparator<Colocation> order) {
    int low = 0;
    int high = list.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (order.compare(list.get(middle), colocation) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    list.add(low, colocation);
  }

  /**
   * Returns the colocations, including inherited ones, in which the resource is the dependent
   * (PL-28, BR-15).
   */
  static List<Colocation> dependentColocations(Resource resource) {
    List<Colocation> own = resource.placement.dependentColocations;
    if (resource.parent == null && !(resource instanceof Group)) {
      return own;
    }
    return new Collector(BY_PRIMARY, true).collect(resource);
  }

  /**
   * Returns the colocations, including inherited ones, in which the resource is the primary (PL-28,
   * BR-15).
   */
  public static List<Colocation> primaryColocations(Resource resource) {
    List<Colocation> own = resource.placement.primaryColocations;
    if (resource.parent == null && !(resource instanceof Group)) {
      return own;
    }
    return new Collector(BY_DEPENDENT, false).collect(resource);
  }

  /** Builds one effective list. Avoids copying as long as only one list contributes. */
  private static final class Collector {
    private final Comparator<Colocation> order;
    private final boolean dependentColocations;
    private List<Colocation> result = List.of();
    private boolean copied;

    Collector(Comparator<Colocation> order, boolean dependentColocations) {
      this.order = order;
      this.dependentColocations = dependentColocations;
    }

    List<Colocation> collect(Resource resource) {
      addAll(own(resource));
      if (resource instanceof Group group) {
        addFromGroup(group, null);
      } else if (resource.parent instanceof Group group) {
        addForMember(group, resource);
      } else {
        addFromParent(resource);
      }
      return result;
    }

    private List<Colocation> own(Resource resource) {
      return dependentColocations
          ? resource.placement.dependentColocations
          : resource.placement.primaryColocations;
    }

    private void addForMember(Group group, Resource member) {
      List<Primitive> members = group.members;
      Resource representative = members.get(dependentColocations ? 0 : members.size() - 1);
      if (member == representative) {
        addAll(own(group));
        addFromGroup(group, member);
      } else if (dependentColocations && followsUnmanaged(group, member)) {
        for (Colocation colocation : own(group)) {
          if (colocation.score() >= Score.INFINITY) {
            addOne(colocation);
          }
        }
      }
    }

    /**
     * Adds the colocations that a group inherits from its parent and the explicit colocations of
     * its members other than {@code except}.
     */
    private void addFromGroup(Group group, Resource except) {
      addFromParent(group);
      if (!group.colocated) {
        return;
      }
      for (Primitive member : group.members) {
        if (member != except) {
          for (Colocation colocation : own(member)) {
            if (colocation.explicit()) {
              addOne(colocation);
            }
          }
        }
      }
    }

    private static boolean followsUnmanaged(Group group, Resource member) {
      for (Primitive earlier : group.members) {
        if (earlier == member) {
          return false;
        }
        if (!earlier.isManaged()) {
          return true;
        }
      }
      return false;
    }

    private void addFromParent(Resource resource) {
      if (resource.parent instanceof Clone clone) {
        addAll(own(clone));
        addFromParent(clone, resource);
      } else if (resource.parent instanceof Bundle bundle) {
        if (resource instanceof Clone inner) {
          addFromParent(inner, null);
        } else if (bundle.containers.contains(resource)) {
          addAll(own(bundle));
        }
      }
    }

    /**
     * Adds the enclosing bundle's colocations, which apply to the inner resource only during role
     * selection (BR-15).
     */
    private void addFromParent(Clone inner, Resource instance) {
      if (inner.parent instanceof Bundle bundle
          && inner.config.promotable()
          && isAssigned(inner, instance)) {
        addAll(own(bundle));
      }
    }

    private static boolean isAssigned(Clone inner, Resource instance) {
      Resource asked = instance != null ? instance : inner.instances.get(0);
      return asked.placement.assigned() != null;
    }

    /**
     * Appends a list. Adding k colocations to a non-empty result inserts the first of them k times
     * and none of the others. This reproduces a quirk of the reference implementation (PL-29),
     * which determines the weight of a group's dependents relative to those of its last member.
     */
    private void addAll(List<Colocation> list) {
      if (list.isEmpty()) {
        return;
      }
      if (result.isEmpty()) {
        result = list;
        copied = false;
        return;
      }
      for (int i = 0; i < list.size(); i++) {
        addOne(list.get(0));
      }
    }

    private void addOne(Colocation colocation) {
      if (!copied) {
        result = new ArrayList<>(result);
        copied = true;
      }
      insert(result, colocation, order);
    }
  }
}
