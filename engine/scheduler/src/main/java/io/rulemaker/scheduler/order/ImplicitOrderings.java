package io.rulemaker.scheduler.order;

import static io.rulemaker.scheduler.model.Kind.BLOCK;
import static io.rulemaker.scheduler.model.Kind.CANCEL_FIRST;
import static io.rulemaker.scheduler.model.Kind.FORCE;
import static io.rulemaker.scheduler.model.Kind.GRAPH_FIRST;
import static io.rulemaker.scheduler.model.Kind.GRAPH_THEN;
import static io.rulemaker.scheduler.model.Kind.GUEST_OK;
import static io.rulemaker.scheduler.model.Kind.NEED;
import static io.rulemaker.scheduler.model.Kind.ORDER;
import static io.rulemaker.scheduler.model.Kind.SAME_NODE;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.Phase;
import io.rulemaker.rules.relate.CloneSetting;
import io.rulemaker.rules.relate.Interleave;
import io.rulemaker.rules.relate.ResourceLifecycle;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Bundle.Replica;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.ImpliedOrder;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.Placement;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Relations;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.place.ImplicitColocations;
import io.rulemaker.scheduler.request.ActionFactory;
import io.rulemaker.scheduler.request.Orderings;
import io.rulemaker.scheduler.request.Unfencing;
import java.util.List;

/**
 * Adds the orderings implied by resource structure (phase 10; phase B of chapter 07). A
 * collective's start precedes the starts of its children, and its {@code running} event follows
 * those starts, so an action that waits for the collective waits for all its children. The policies
 * order a resource's own actions, the members of a group and the instances of a clone. Do not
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

  /** Orders the stop, start, promotion and demotion of one resource as the policies conclude. */
  private void addLifecycle(Resource x, boolean promotable) {
    ResourceLifecycle fact = new ResourceLifecycle(x.kind(), promotable);
    for (ImpliedOrder o : Relations.orders(cluster, x, fact)) {
      order(x, x.isCollective() ? Tasks.completed(o.first()) : o.first(), x, o.then(), o.kinds());
      cluster.placementRecorder.ordered(x, x, o);
    }
  }

  /** Adds the orderings of a primitive (OG-13). */
  private void addPrimitive(Primitive x) {
    if (!x.isManaged()) {
      return;
    }
    addLifecycle(x, x.role() == Role.PROMOTED || x.isInPromotableClone());
    // A required probe cancels the deletion of the resource's history on the same node.
    order(x, Task.LRM_DELETE, x, Task.MONITOR, SAME_NODE | CANCEL_FIRST);
    Unfencing.addImplicit(cluster, x);
    addCapacity(x);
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

  /** Adds the orderings of a group (OG-14). */
  private void addGroup(Group g) {
    boolean promotable = g.isInPromotableClone();
    order(g, Task.STOP, g, Task.STOPPED, BLOCK);
    addLifecycle(g, promotable);
    order(g, Task.START, g, Task.RUNNING, BLOCK);
    Primitive earlierActive = null;
    for (int i = 0; i < g.members.size(); i++) {
      Primitive m = g.members.get(i);
      List<ImpliedOrder> orders = g.orders(i);
      addAll(m);
      // The first member of an ordered group stops last, which completes the group's stop.
      boolean last = i == 0 && !orders.isEmpty();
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
      if (orders.isEmpty()) {
        order(g, Task.START, m, Task.START, FORCE | BLOCK | GRAPH_FIRST);
        if (promotable) {
          order(g, Task.PROMOTE, m, Task.PROMOTE, FORCE | BLOCK | GRAPH_FIRST);
        }
      } else if (i > 0) {
        addSuccessor(g.members.get(i - 1), m, earlierActive, orders);
      }
      earlierActive = m.seen.active() ? m : earlierActive;
    }
  }

  /**
   * Orders member {@code m} of an ordered group relative to its predecessor {@code p}.
   *
   * @param earlierActive the nearest earlier member that is active; null if there is none
   */
  private void addSuccessor(
      Primitive p, Primitive m, Primitive earlierActive, List<ImpliedOrder> orders) {
    orders.forEach(o -> Orderings.store(cluster, p, m, o));
    // An inactive predecessor has no stop that would pass the stop order on.
    if (m.seen.active()
        && !p.seen.active()
        && earlierActive != null
        && orders.stream().anyMatch(o -> o.reversed() && o.then() == Task.STOP)) {
      order(m, Task.STOP, earlierActive, Task.STOP, ORDER);
    }
  }

  /**
   * Adds the orderings of a clone (OG-15, CL-38). If its instances are ordered, also sorts them.
   */
  private void addClone(Clone c) {
    addLifecycle(c, c.config.promotable());
    order(c, Task.START, c, Task.RUNNING, BLOCK);
    order(c, Task.STOP, c, Task.STOPPED, BLOCK);
    decideInterleave(c);
    List<ImpliedOrder> orders = Relations.orders(cluster, c, setting(c));
    if (!orders.isEmpty()) {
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
      for (int j = i + 1; !orders.isEmpty() && j < instances.size(); j++) {
        addInstancePair(instance, instances.get(j), orders, false);
      }
    }
    if (c.config.promotable()) {
      addInstancePromotion(c, orders);
    }
  }

  private static CloneSetting setting(Resource c) {
    return new CloneSetting(
        Booleans.isTrue(c.config.meta("ordered")), Booleans.isTrue(c.config.meta("interleave")));
  }

  private void decideInterleave(Resource c) {
    Relations.about(cluster, c, c.plan.interleavedBy)
        .ask(Phase.RELATE, setting(c), Interleave.class);
  }

  /** Stores either the orderings that involve promotion or demotion, or all others. */
  private void addInstancePair(
      Resource lower, Resource higher, List<ImpliedOrder> orders, boolean promotion) {
    for (ImpliedOrder o : orders) {
      if (o.involvesPromotion() == promotion) {
        Orderings.store(cluster, lower, higher, o);
      }
    }
  }

  private void addInstancePromotion(Clone c, List<ImpliedOrder> orders) {
    order(c, Task.DEMOTE, c, Task.DEMOTED, ORDER);
    Resource previous = null;
    for (Resource instance : c.instances) {
      order(instance, Task.DEMOTE, instance, Task.PROMOTE, ORDER);
      order(c, Task.PROMOTE, instance, Task.PROMOTE, ORDER);
      order(instance, Task.PROMOTE, c, Task.PROMOTED, ORDER);
      order(c, Task.DEMOTE, instance, Task.DEMOTE, GRAPH_FIRST);
      order(instance, Task.DEMOTE, c, Task.DEMOTED, GRAPH_THEN);
      if (previous != null) {
        addInstancePair(previous, instance, orders, true);
      }
      previous = instance;
    }
  }

  /** Adds the orderings of a bundle (OG-16, BR-20). */
  private void addBundle(Bundle b) {
    for (Replica replica : b.replicas) {
      addReplica(b, replica);
    }
    Clone inner = b.inner();
    addLifecycle(b, inner != null && inner.config.promotable());
    decideInterleave(b);
    if (inner == null) {
      return;
    }
    order(b, Task.START, inner, Task.START, GRAPH_FIRST);
    order(inner, Task.RUNNING, b, Task.RUNNING, GRAPH_THEN);
    order(b, Task.STOP, inner, Task.STOP, GRAPH_FIRST);
    order(inner, Task.STOPPED, b, Task.STOPPED, GRAPH_THEN);
    addAll(inner);
    if (inner.config.promotable()) {
      order(b, Task.DEMOTE, b, Task.DEMOTED, ORDER);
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

  /** Orders stops before the starts and migrations that need the freed capacity (OG-13.5). */
  private void addCapacity(Primitive primitive) {
    if (primitive.config.utilization().isEmpty()
        || cluster.options().placementStrategy == Placement.DEFAULT) {
      return;
    }
    for (Node node : primitive.seen.activeOn) {
      Orderings.store(cluster, primitive, Task.STOP, capacityFreed(node), Kind.LOAD);
    }
    for (Node node : primitive.placement.allowed()) {
      Action freed = capacityFreed(node);
      Orderings.store(cluster, freed, primitive, Task.START, Kind.LOAD);
      Orderings.store(cluster, freed, primitive, Task.MIGRATE_TO, Kind.LOAD);
    }
  }

  private Action capacityFreed(Node node) {
    Action freed = ActionFactory.pseudo(cluster, "load_stopped_" + node.name);
    freed.require();
    freed.adopt(node);
    return freed;
  }
}
