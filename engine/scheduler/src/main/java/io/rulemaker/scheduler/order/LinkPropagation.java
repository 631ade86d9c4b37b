package io.rulemaker.scheduler.order;

import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Applies one ordering kind to the actions of a resource and its descendants (OG-27). */
final class LinkPropagation {
  private final Propagation propagation;
  private final ActionViews views;
  private final ActionPairUpdater pairs;
  private final InterleavedPropagation interleaved;

  /**
   * The cached child actions of each collective action. No actions are created while flags
   * propagate, so entries stay valid.
   */
  private final Map<Action, List<Action>> childActions = new IdentityHashMap<>();

  LinkPropagation(Cluster cluster, Propagation propagation, Changes changes, ActionViews views) {
    this.propagation = propagation;
    this.views = views;
    this.pairs = new ActionPairUpdater(changes);
    this.interleaved = new InterleavedPropagation(cluster, this, changes, views);
  }

  /**
   * Applies one ordering kind to a pair of actions.
   *
   * @param resource if this is a collective, the kind is also applied to the child actions of
   *     {@code then}
   * @param node restricts the child actions to this node; null for any node
   * @param view the effective flags of {@code first}
   * @param kind one bit of {@link Kind}
   * @return whose flags changed, as for {@link ActionPairUpdater#apply}
   */
  int push(Resource resource, Action first, Action then, Node node, int view, int kind) {
    if (resource instanceof Primitive) {
      return pair(resource, first, then, view, kind);
    }
    boolean multiple = resource.hasInstances();
    if (multiple && Collectives.isInterleaved(first, then)) {
      return interleaved.push(first, then, node, kind);
    }
    if (kind == Kind.ORDER || kind == Kind.SERIAL) {
      // A plain ordering changes no flags, so the children need not be visited.
      return 0;
    }
    return pair(resource, first, then, view, kind)
        | (multiple
            ? propagateToInstances(first, then, node, view, kind)
            : propagateToMembers(first, then, node, view, kind));
  }

  private int pair(Resource resource, Action first, Action then, int view, int kind) {
    int changed = pairs.apply(resource, first, then, view, kind);
    if ((changed & ActionPairUpdater.THEN) != 0
        && then.resource != null
        && then.resource.parent != null) {
      propagation.update(then);
    }
    return changed;
  }

  private int propagateToMembers(Action first, Action then, Node node, int view, int kind) {
    int changed = 0;
    for (Action action : childActions(then, node)) {
      changed |= push(action.resource, first, action, node, view, kind);
    }
    return changed;
  }

  private int propagateToInstances(Action first, Action then, Node node, int view, int kind) {
    int changed = 0;
    for (Action action : childActions(then, node)) {
      if ((views.instanceView(action, node) & ActionViews.RUNNABLE) == 0) {
        continue;
      }
      int there = push(action.resource, first, action, node, view, kind);
      changed |= there;
      if ((there & ActionPairUpdater.THEN) != 0) {
        propagation.updateOutputs(action);
      }
    }
    return changed;
  }

  /**
   * Returns the child actions of a collective's action on a node. A null node matches all nodes.
   */
  private List<Action> childActions(Action action, Node node) {
    List<? extends Resource> parts = action.resource == null ? List.of() : action.resource.parts();
    boolean isCompletion = Tasks.atomic(action.task()) != action.task();
    if (parts.isEmpty() || (isCompletion && parts.get(0) instanceof Primitive)) {
      return List.of(); // Primitives have no completion events.
    }
    return node == null
        ? childActions.computeIfAbsent(
            action, key -> Collectives.newestOfEach(parts, key.task(), null))
        : Collectives.newestOfEach(parts, action.task(), node);
  }
}
