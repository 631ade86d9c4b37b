package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.Derivation;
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
 * dependent. Its last member inherits the colocations in which the group is the primary (PL-28).
 */
public final class ColocationLists {
  /** Orders resources by priority, then by resource type, then by id (PL-27). */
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
    return switch (resource.kind()) {
      case BUNDLE -> 0;
      case CLONE -> resource.config.promotable() ? 1 : 2;
      case GROUP -> 3;
      case PRIMITIVE -> 4;
    };
  }

  /**
   * Stores a colocation. For a mandatory anti-colocation, also stores the implied orderings
   * (specification chapter 03 §5 and rule OG-11).
   */
  static void store(Cluster cluster, Colocation colocation) {
    cluster.colocate(colocation);
    insert(colocation.dependent().placement.dependentColocations, colocation, BY_PRIMARY);
    insert(colocation.primary().placement.primaryColocations, colocation, BY_DEPENDENT);
    if (colocation.score() <= -Score.INFINITY) {
      OrderConstraints.addForAntiColocation(cluster, colocation);
    }
  }

  /** Stores a colocation that the resource structure implies; it applies to any role. */
  static void storeImplicit(
      Cluster cluster,
      String name,
      Resource dependent,
      Resource primary,
      int score,
      boolean influence,
      Derivation... rules) {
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
            /* explicit= */ false,
            /* interleaved= */ false,
            List.of(rules)));
  }

  /** Inserts a colocation into a sorted list, before any elements that compare equal. */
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
   * Returns the colocations in which the resource is the dependent, including inherited ones
   * (PL-28, BR-15).
   */
  public static List<Colocation> dependentColocations(Resource resource) {
    return new Collector(true).collect(resource);
  }

  /**
   * Returns the colocations in which the resource is the primary, including inherited ones (PL-28,
   * BR-15).
   */
  public static List<Colocation> primaryColocations(Resource resource) {
    return new Collector(false).collect(resource);
  }

  /**
   * Builds the effective colocation list of one resource. Copies a list only if several lists must
   * be combined.
   */
  private static final class Collector {
    private final boolean dependentColocations;
    private List<Colocation> result;
    private boolean copied;

    Collector(boolean dependentColocations) {
      this.dependentColocations = dependentColocations;
    }

    List<Colocation> collect(Resource resource) {
      result = own(resource);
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
        own(group).stream().filter(by -> by.score() >= Score.INFINITY).forEach(this::addOne);
      }
    }

    /**
     * Adds the colocations that a group inherits from its parent, plus the explicit colocations of
     * every member other than {@code except}.
     */
    private void addFromGroup(Group group, Resource except) {
      addFromParent(group);
      if (!group.colocated()) {
        return;
      }
      for (Primitive member : group.members) {
        if (member != except) {
          own(member).stream().filter(Colocation::explicit).forEach(this::addOne);
        }
      }
    }

    private static boolean followsUnmanaged(Group group, Resource member) {
      return !group.members.stream()
          .takeWhile(each -> each != member)
          .allMatch(Resource::isManaged);
    }

    private void addFromParent(Resource resource) {
      if (resource.parent instanceof Clone clone) {
        addAll(own(clone));
        addFromBundle(clone, resource);
      } else if (resource.parent instanceof Bundle bundle) {
        if (resource instanceof Clone inner) {
          addFromBundle(inner, inner.instances.get(0));
        } else if (bundle.containers.contains(resource)) {
          addAll(own(bundle));
        }
      }
    }

    /**
     * Adds a bundle's colocations for its promotable inner clone. They apply only after {@code
     * instance} is assigned, so they affect only role selection (BR-15).
     */
    private void addFromBundle(Clone inner, Resource instance) {
      if (inner.parent instanceof Bundle bundle
          && inner.config.promotable()
          && instance.placement.assigned() != null) {
        addAll(own(bundle));
      }
    }

    private void addAll(List<Colocation> list) {
      if (result.isEmpty()) {
        result = list;
        copied = false;
      } else {
        list.forEach(this::addOne);
      }
    }

    private void addOne(Colocation colocation) {
      if (!copied) {
        result = new ArrayList<>(result);
        copied = true;
      }
      insert(result, colocation, dependentColocations ? BY_PRIMARY : BY_DEPENDENT);
    }
  }
}
