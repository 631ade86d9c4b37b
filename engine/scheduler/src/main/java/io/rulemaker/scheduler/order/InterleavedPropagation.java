package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Bundle.Replica;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.InstancePairing;
import io.rulemaker.scheduler.request.Orderings;
import java.util.HashMap;
import java.util.Map;

/** Orders the instances of two interleaved clones or bundles pairwise (OG-30, CL-40). */
final class InterleavedPropagation {
  private final Cluster cluster;
  private final LinkPropagation links;
  private final Changes changes;
  private final ActionViews views;

  /** Cache of partner instances; cleared when an instance is unassigned. */
  private final Map<Pairing, Resource> partners = new HashMap<>();

  /**
   * The key for looking up an instance's partner in another collective, by current or by assigned
   * node.
   */
  private record Pairing(Resource instance, Resource collective, boolean current) {}

  InterleavedPropagation(
      Cluster cluster, LinkPropagation links, Changes changes, ActionViews views) {
    this.cluster = cluster;
    this.links = links;
    this.changes = changes;
    this.views = views;
  }

  /** Applies one link kind; the result is as for {@link LinkPropagation#push}. */
  int push(Action first, Action then, Node node, int kind) {
    boolean current = first.key.endsWith("_stopped_0") || first.key.endsWith("_demoted_0");
    int changed = 0;
    for (Resource instance : Tasks.parts(then.resource)) {
      Resource partner = partner(new Pairing(instance, first.resource, current));
      changed |=
          partner == null
              ? propagateWithoutPartner(instance, current, kind)
              : propagateToPair(first, partner, then, instance, node, kind);
    }
    return changed;
  }

  private Resource partner(Pairing pairing) {
    Resource known = partners.get(pairing);
    if (known == null && !partners.containsKey(pairing)) {
      known =
          InstancePairing.instance(
              cluster,
              pairing.instance,
              pairing.collective,
              Role.UNKNOWN,
              pairing.current
                  ? InstancePairing.PairingBasis.CURRENT
                  : InstancePairing.PairingBasis.ASSIGNED);
      partners.put(pairing, known);
    }
    return known;
  }

  /** Unassigns an instance that depends on a partner instance on its node and has none. */
  private int propagateWithoutPartner(Resource instance, boolean current, int kind) {
    if (current || (kind != Kind.BLOCK && kind != Kind.FORCE)) {
      return 0;
    }
    if (!InstancePairing.unassign(instance)) {
      return 0;
    }
    partners.clear();
    changes.markAllChanged();
    return ActionPairUpdater.THEN;
  }

  private int propagateToPair(
      Action first, Resource partner, Action then, Resource instance, Node node, int kind) {
    Action firstBelow =
        below(
            first.resource,
            partner,
            Tasks.atomic(Tasks.subject(first)),
            node,
            usesInnerResourceForFirst(first));
    Action thenBelow =
        below(then.resource, instance, then.task(), node, usesInnerResourceForThen(then));
    if (firstBelow == null || thenBelow == null) {
      return 0;
    }
    int changed =
        Orderings.link(firstBelow, thenBelow, kind)
            ? ActionPairUpdater.FIRST | ActionPairUpdater.THEN
            : 0;
    int view = views.of(firstBelow, node);
    return changed | links.push(instance, firstBelow, thenBelow, node, view, kind);
  }

  /**
   * Returns the newest action of an instance or, if requested, of the resource inside its
   * container.
   */
  private static Action below(
      Resource collective, Resource instance, Task task, Node node, boolean inside) {
    if (inside && collective instanceof Bundle bundle) {
      Replica replica = bundle.replicaOf(instance);
      if (replica != null && replica.instance() != null) {
        return Tasks.newest(replica.instance(), task, null);
      }
    }
    return Tasks.newest(instance, task, node);
  }

  /**
   * Returns whether to wait for the resource inside the container rather than the container; true
   * except for stops.
   */
  private static boolean usesInnerResourceForFirst(Action first) {
    return Tasks.atomic(Tasks.subject(first)) != Task.STOP;
  }

  private static boolean usesInnerResourceForThen(Action then) {
    return Tasks.isPromoteOrDemote(then.task());
  }
}
