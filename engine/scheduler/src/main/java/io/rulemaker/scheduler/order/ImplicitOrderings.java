package io.rulemaker.scheduler.order;

import static io.rulemaker.scheduler.model.Kind.BLOCK;
import static io.rulemaker.scheduler.model.Kind.CANCEL_FIRST;
import static io.rulemaker.scheduler.model.Kind.FORCE;
import static io.rulemaker.scheduler.model.Kind.GRAPH_FIRST;
import static io.rulemaker.scheduler.model.Kind.GRAPH_THEN;
import static io.rulemaker.scheduler.model.Kind.GUEST_OK;
import static io.rulemaker.scheduler.model.Kind.NEED;
import static io.rulemaker.scheduler.model.Kind.NEED_PROMOTED;
import static io.rulemaker.scheduler.model.Kind.ORDER;
import static io.rulemaker.scheduler.model.Kind.RESTART;
import static io.rulemaker.scheduler.model.Kind.SAME_NODE;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Bundle.Replica;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ImplicitColocations;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.request.Unfencing;
import java.util.List;

/**
 * Adds the orderings implied by resource structure (phase 10; phase B of chapter 07). A
 * collective's start precedes the starts of its children, and its {@code running} event follows
 * those starts, so an action that waits for the collective waits for all its children. Do not
 * rearrange the calls: the sequence in which orderings are stored affects the result (OG-18).
 */
public final class ImplicitOrderings {
  private final Cluster cluster;

  private ImplicitOrderings(Cluster cluster) {
    this.cluster = cluster;
  }

  public static void add(Cluster cluster) {
    ImplicitOrderings orderings = new ImplicitOrderings(cluster);
    cluster.resources.forEach(orderings::addAll);
  }

  private void addAll(Resource resource) {
    if (resource instanceof Primitive primitive) {
      addPrimitive(primitive);
    } else if (resource instanceof Group group) {
      addGroup(group);
    } else if (resource instanceof Clone clone) {
      addClone(clone);
    } else if (resource instanceof Bundle bundle) {
      addBundle(bundle);
    }
    ImplicitColocations.add(cluster, resource);
  }

  private void order(Resource first, Task firstTask, Resource then, Task thenTask, int kinds) {
    Orderings.store(cluster, first, firstTask, then, thenTask, kinds);
  }

  /** Adds the orderings of a primitive (OG-13). */
  private void addPrimitive(Primitive x) {
    if (!x.isManaged()) {
      return;
    }
    order(x, Task.STOP, x, Task.START, ORDER | FORCE | RESTART);
    if (x.role() == Role.PROMOTED || x.isInPromotableClone()) {
      order(x, Task.DEMOTE, x, Task.STOP, NEED_PROMOTED);
      order(x, Task.START, x, Task.PROMOTE, BLOCK);
    }
    // A required probe cancels the deletion of the resource's history on the same node.
    order(x, Task.LRM_DELETE, x, Task.MONITOR, SAME_NODE | CANCEL_FIRST);
    Unfencing.addImplicit(cluster, x);
    CapacityOrderings.add(cluster, x);
    if (x.launcher() != null) {
      addLaunched(x, x.launcher());
    }
  }

  /**
   * Orders a launched resource to start after its launcher and to stop before it. Resources inside
   * a guest node are skipped, because they are ordered relative to the guest's connection (OG-13.6,
   * BR-28, BR-29).
   */
  private void addLaunched(Primitive x, Resource launcher) {
    if (x.config.remoteConnection()) {
      order(launcher, Task.MONITOR, x, Task.STOP, ORDER);
    }
    if (!launcher.config.remoteConnection()
        && (x.config.remoteConnection()
            || launcher.subtree().stream().noneMatch(Resource::launchesNode))) {
      order(launcher, Task.START, x, Task.START, FORCE | BLOCK);
      order(x, Task.STOP, launcher, Task.STOP, NEED);
    }
  }

  /**
   * Adds the orderings of a group, whose members start in order and stop in reverse order (OG-14).
   */
  private void addGroup(Group g) {
    order(g, Task.STOP, g, Task.STOPPED, BLOCK);
    order(g, Task.STOPPED, g, Task.START, ORDER);
    order(g, Task.START, g, Task.RUNNING, BLOCK);
    boolean promotable = g.isInPromotableClone();
    Primitive previous = null;
    Primitive earlierActive = null;
    for (Primitive m : g.members) {
      addAll(m);
      // The first member of an ordered group stops last, which completes the group's stop.
      boolean last = g.ordered && previous == null;
      int beginKinds = last ? GRAPH_FIRST | ORDER : GRAPH_FIRST;
      int completionKinds = last ? FORCE : GRAPH_THEN;
      if (promotable) {
        order(g, Task.DEMOTE, m, Task.DEMOTE, beginKinds);
        order(m, Task.DEMOTE, g, Task.DEMOTED, completionKinds);
        order(m, Task.PROMOTE, g, Task.PROMOTED, BLOCK | FORCE | GRAPH_THEN);
        order(g, Task.PROMOTE, m, Task.PROMOTE, GRAPH_FIRST);
      }
      order(g, Task.STOP, m, Task.STOP, beginKinds);
      order(m, Task.STOP, g, Task.STOPPED, completionKinds);
      order(g, Task.START, m, Task.START, GRAPH_FIRST);
      order(m, Task.START, g, Task.RUNNING, BLOCK | FORCE | GRAPH_THEN);
      if (!g.ordered) {
        order(g, Task.START, m, Task.START, FORCE | BLOCK | GRAPH_FIRST);
        if (promotable) {
          order(g, Task.PROMOTE, m, Task.PROMOTE, FORCE | BLOCK | GRAPH_FIRST);
        }
      } else if (previous != null) {
        addSuccessor(previous, m, earlierActive, promotable);
      }
      previous = m;
      earlierActive = m.seen.active() ? m : earlierActive;
    }
  }

  /**
   * Orders member {@code m} of an ordered group relative to its predecessor {@code p}.
   *
   * @param earlierActive the nearest earlier member that is active; null if there is none
   * @param promotable whether the group is in a promotable clone
   */
  private void addSuccessor(Primitive p, Primitive m, Primitive earlierActive, boolean promotable) {
    boolean activeWithoutPredecessor = m.seen.active() && !p.seen.active();
    order(p, Task.START, m, Task.START, FORCE | BLOCK);
    order(m, Task.STOP, p, Task.STOP, ORDER | RESTART);
    if (activeWithoutPredecessor) {
      order(m, Task.STOP, p, Task.START, NEED | BLOCK);
    }
    if (promotable) {
      order(p, Task.PROMOTE, m, Task.PROMOTE, FORCE | BLOCK);
      order(m, Task.DEMOTE, p, Task.DEMOTE, ORDER);
    }
    if (activeWithoutPredecessor && earlierActive != null) {
      order(m, Task.STOP, earlierActive, Task.STOP, ORDER);
    }
  }

  /**
   * Adds the orderings of a clone (OG-15, CL-38). If the clone is ordered, also sorts its
   * instances.
   */
  private void addClone(Clone c) {
    order(c, Task.STOPPED, c, Task.START, ORDER);
    order(c, Task.START, c, Task.RUNNING, BLOCK);
    order(c, Task.STOP, c, Task.STOPPED, BLOCK);
    if (c.config.promotable()) {
      order(c, Task.DEMOTED, c, Task.STOP, ORDER);
      order(c, Task.RUNNING, c, Task.PROMOTE, BLOCK);
    }
    if (c.settings.ordered()) {
      c.sortInstances();
    }
    List<Resource> instances = c.instances;
    for (int i = 0; i < instances.size(); i++) {
      Resource instance = instances.get(i);
      addAll(instance);
      order(c, Task.START, instance, Task.START, BLOCK | GRAPH_FIRST);
      order(instance, Task.START, c, Task.RUNNING, GRAPH_THEN);
      order(c, Task.STOP, instance, Task.STOP, GRAPH_FIRST);
      order(instance, Task.STOP, c, Task.STOPPED, GRAPH_THEN);
      for (int j = i + 1; c.settings.ordered() && j < instances.size(); j++) {
        order(instance, Task.START, instances.get(j), Task.START, ORDER);
        order(instances.get(j), Task.STOP, instance, Task.STOP, ORDER);
      }
    }
    if (c.config.promotable()) {
      addPromotion(c);
      addInstancePromotion(c);
    }
  }

  /**
   * Orders promotions after all demotions and stops, so that the old and the new promoted instance
   * never accept writes at the same time.
   *
   * @param c a promotable clone, or a bundle that contains one
   */
  private void addPromotion(Resource c) {
    order(c, Task.STOPPED, c, Task.START, ORDER);
    order(c, Task.STOPPED, c, Task.PROMOTE, ORDER);
    order(c, Task.DEMOTED, c, Task.STOP, ORDER);
    order(c, Task.DEMOTED, c, Task.START, ORDER);
    order(c, Task.DEMOTED, c, Task.PROMOTE, ORDER);
    order(c, Task.RUNNING, c, Task.PROMOTE, ORDER);
    order(c, Task.DEMOTE, c, Task.DEMOTED, ORDER);
  }

  private void addInstancePromotion(Clone c) {
    Resource previous = null;
    for (Resource instance : c.instances) {
      order(instance, Task.DEMOTE, instance, Task.PROMOTE, ORDER);
      order(c, Task.PROMOTE, instance, Task.PROMOTE, ORDER);
      order(instance, Task.PROMOTE, c, Task.PROMOTED, ORDER);
      if (previous != null) {
        order(previous, Task.PROMOTE, instance, Task.PROMOTE, ORDER);
      }
      order(c, Task.DEMOTE, instance, Task.DEMOTE, GRAPH_FIRST);
      order(instance, Task.DEMOTE, c, Task.DEMOTED, GRAPH_THEN);
      if (previous != null) {
        order(instance, Task.DEMOTE, previous, Task.DEMOTE, ORDER);
      }
      previous = c.settings.ordered() ? instance : null;
    }
  }

  /** Adds the orderings of a bundle (OG-16, BR-20). */
  private void addBundle(Bundle b) {
    for (Replica replica : b.replicas) {
      addReplica(b, replica);
    }
    Clone inner = b.inner();
    if (inner == null) {
      return;
    }
    order(b, Task.START, inner, Task.START, GRAPH_FIRST);
    order(inner, Task.RUNNING, b, Task.RUNNING, GRAPH_THEN);
    order(b, Task.STOP, inner, Task.STOP, GRAPH_FIRST);
    order(inner, Task.STOPPED, b, Task.STOPPED, GRAPH_THEN);
    addAll(inner);
    if (inner.config.promotable()) {
      addPromotion(b);
      order(b, Task.DEMOTE, inner, Task.DEMOTE, GRAPH_FIRST);
      order(inner, Task.DEMOTED, b, Task.DEMOTED, GRAPH_THEN);
      order(b, Task.PROMOTE, inner, Task.PROMOTE, GRAPH_FIRST);
      order(inner, Task.PROMOTED, b, Task.PROMOTED, GRAPH_THEN);
    }
  }

  private void addReplica(Bundle b, Replica replica) {
    Primitive container = replica.container();
    addAll(container);
    order(b, Task.START, container, Task.START, BLOCK | GRAPH_FIRST);
    if (replica.instance() != null) {
      order(b, Task.STOP, replica.instance(), Task.STOP, GRAPH_FIRST);
    }
    order(b, Task.STOP, container, Task.STOP, GRAPH_FIRST);
    order(container, Task.START, b, Task.RUNNING, GRAPH_THEN);
    order(container, Task.STOP, b, Task.STOPPED, GRAPH_THEN);
    Primitive address = replica.address();
    if (address != null) {
      addAll(address);
      // The address starts before its container and stops after it.
      order(address, Task.START, container, Task.START, BLOCK | GUEST_OK);
      order(container, Task.STOP, address, Task.STOP, NEED | GUEST_OK);
    }
    if (replica.connection() != null) {
      addAll(replica.connection());
    }
  }
}
