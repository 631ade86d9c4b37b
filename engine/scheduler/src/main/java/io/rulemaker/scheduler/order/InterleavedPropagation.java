package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.place.InstancePairing;
import io.rulemaker.scheduler.place.InstancePairing.PairingBasis;
import io.rulemaker.scheduler.request.Orderings;
import java.util.HashMap;
import java.util.Map;

/** Orders the instances of two interleaved clones or bundles pairwise (OG-30, CL-40). */
final class InterleavedPropagation {
  private final Cluster cluster;
  private final LinkPropagation links;
  private final Changes changes;
  private final ActionViews views;

  /** A cache of partner instances, cleared whenever an instance is unassigned. */
  private final Map<Pairing, Resource> partners = new HashMap<>();

  /** The cache key for an instance's partner, the other collective's instance on the same node. */
  private record Pairing(Resource instance, Resource collective, PairingBasis basis) {}

  InterleavedPropagation(
      Cluster cluster, LinkPropagation links, Changes changes, ActionViews views) {
    this.cluster = cluster;
    this.links = links;
    this.changes = changes;
    this.views = views;
  }

  /**
   * Applies one link kind to each pair of instances. Returns which actions changed, like {@link
   * LinkPropagation#push}.
   */
  int push(Action first, Action then, Node node, int kind) {
    boolean current = first.key.endsWith("_stopped_0") || first.key.endsWith("_demoted_0");
    PairingBasis basis = current ? PairingBasis.CURRENT : PairingBasis.ASSIGNED;
    int changed = 0;
    for (Resource instance : then.resource.parts()) {
      Resource partner = partner(new Pairing(instance, first.resource, basis));
      changed |=
          partner == null
              ? propagateWithoutPartner(instance, current, kind)
              : propagateToPair(first, partner, then, instance, node, kind);
    }
    return changed;
  }

  private Resource partner(Pairing pairing) {
    if (!partners.containsKey(pairing)) {
      partners.put(
          pairing,
          InstancePairing.instance(cluster, pairing.instance, pairing.collective, pairing.basis));
    }
    return partners.get(pairing);
  }

  /** Unassigns an instance that has no partner on its node, if the ordering requires a partner. */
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
    // For a bundle, use the action of the resource inside the container, except for a stop, which
    // uses the container's own action.
    Task firstTask = Tasks.atomic(Collectives.subject(first));
    Action firstBelow = below(partner, firstTask, node, firstTask != Task.STOP);
    Action thenBelow = below(instance, then.task(), node, Tasks.isPromoteOrDemote(then.task()));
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
   * Returns an instance's newest action for a task. If {@code inside} is set and the instance is a
   * bundle container, returns the action of its inner resource.
   */
  private static Action below(Resource instance, Task task, Node node, boolean inside) {
    if (inside && instance.parent instanceof Bundle bundle && bundle.inner() != null) {
      return Collectives.newest(bundle.instanceIn(instance), task, null);
    }
    return Collectives.newest(instance, task, node);
  }
}
