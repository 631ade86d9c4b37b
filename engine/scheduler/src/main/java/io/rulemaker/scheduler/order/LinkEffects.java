package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.Map;

/**
 * Updates the flags of two linked actions by applying the link's kinds in a fixed order (OG-26).
 */
final class LinkEffects {
  /** The kinds that have no effect on flags when neither action belongs to a collective. */
  private static final int NO_EFFECT_KINDS =
      Kind.ORDER | Kind.SERIAL | Kind.LOAD | Kind.ANTI | Kind.IF_UNMIG | Kind.GUEST_OK;

  private static final int[] LATE_KINDS = {
    Kind.MIG_GATE, Kind.ELSE_REAL, Kind.ORDER, Kind.SERIAL, Kind.ASYM
  };

  private final Changes changes;
  private final ActionViews views;
  private final LinkPropagation links;
  private boolean runnabilityKnown;

  /**
   * The number of runnable predecessors counted so far for each action that requires a minimum
   * number of them.
   */
  private final Map<Action, Integer> runnablePredecessorCounts = new HashMap<>();

  LinkEffects(Changes changes, ActionViews views, LinkPropagation links) {
    this.changes = changes;
    this.views = views;
    this.links = links;
  }

  /**
   * Updates the flags of the two actions of a link.
   *
   * @param link the link, from the inputs of {@code then}
   * @param firstNode the node of {@code first}, used for the effective flags of {@code then}
   * @param thenNode the node of {@code then}, used for the effective flags of {@code first}
   * @return whose flags changed, as for {@link ActionPairUpdater#apply}
   */
  int apply(Link link, Action then, Node firstNode, Node thenNode) {
    Action first = link.other;
    if ((link.kinds() & ~NO_EFFECT_KINDS) == 0 && !first.isCollective() && !then.isCollective()) {
      return 0;
    }
    int view = views.of(first, thenNode);
    int thenView = views.of(then, firstNode);
    Node node = then.node();
    if (link.has(Kind.FORCE_SAME_NODE)) {
      link.replace(Kind.FORCE_SAME_NODE, Kind.FORCE);
      node = first.node();
    }
    int changed = propagate(link, first, then, node, view);
    propagateGraphInclusion(link, first, then, view, thenView);
    return changed | blockDependentsOfBlocked(link, first, then);
  }

  private int propagate(Link link, Action first, Action then, Node node, int view) {
    Resource resource = then.resource;
    int changed = 0;
    if (link.has(Kind.FORCE)) {
      changed |=
          resource != null
              ? links.push(resource, first, then, node, view, Kind.FORCE)
              : requireIf((view & ActionViews.OPTIONAL) == 0, then, first);
    }
    if (link.has(Kind.FORCE_IF_RUNNABLE) && runnabilityKnown && resource != null) {
      changed |= links.push(resource, first, then, node, view, Kind.FORCE_IF_RUNNABLE);
    }
    if (link.has(Kind.RESTART) && resource != null) {
      changed |= links.push(resource, first, then, node, view, Kind.RESTART);
    }
    if (link.has(Kind.NEED)) {
      changed |=
          first.resource != null
              ? links.push(first.resource, first, then, node, view, Kind.NEED)
              : forbidNeeded(first, then, view);
    }
    if (link.has(Kind.NEED_PROMOTED) && resource != null) {
      changed |= links.push(resource, first, then, node, view, Kind.NEED_PROMOTED);
    }
    if (link.has(Kind.MIN) && resource == null && (view & ActionViews.RUNNABLE) != 0) {
      count(then);
    }
    changed |= propagateBlocking(link, first, then, node, view);
    for (int kind : LATE_KINDS) {
      if (link.has(kind) && resource != null) {
        changed |= links.push(resource, first, then, node, view, kind);
      }
    }
    return changed;
  }

  private int propagateBlocking(Link link, Action first, Action then, Node node, int view) {
    boolean unrunnable = (view & ActionViews.RUNNABLE) == 0;
    int changed = 0;
    if (link.has(Kind.REMOTE_PROBE) && then.resource != null) {
      if (unrunnable && first.resource != null && first.resource.seen.active()) {
        link.disable();
      } else {
        changed |= links.push(then.resource, first, then, node, view, Kind.BLOCK);
      }
    }
    if (link.has(Kind.BLOCK)) {
      changed |=
          then.resource != null
              ? links.push(then.resource, first, then, node, view, Kind.BLOCK)
              : forbidIf(unrunnable, then, first);
    }
    return changed;
  }

  /** Applies {@link Kind#FORCE_IF_RUNNABLE} from now on. Its effect cannot be undone. */
  void enableConditionalTriggers() {
    runnabilityKnown = true;
  }

  private void count(Action then) {
    if (runnablePredecessorCounts.merge(then, 1, Integer::sum) >= then.minRunnablePredecessors()) {
      then.allow();
    }
  }

  /** Resets the count of an action's runnable predecessors. */
  void recount(Action then) {
    runnablePredecessorCounts.remove(then);
  }

  private void propagateGraphInclusion(
      Link link, Action first, Action then, int view, int thenView) {
    if (link.has(Kind.GRAPH_THEN) && first.runnable() && (view & ActionViews.OPTIONAL) == 0) {
      then.keepInGraph();
    }
    if (link.has(Kind.GRAPH_FIRST) && (thenView & ActionViews.OPTIONAL) == 0) {
      first.keepInGraph();
    }
  }

  /**
   * Makes {@code then} unrunnable if it depends on the stop of a blocked resource, because that
   * stop will not run (OG-26.15). No reason is recorded, so that a more informative reason can be
   * shown; the resource is already displayed as blocked.
   */
  private int blockDependentsOfBlocked(Link link, Action first, Action then) {
    boolean blocked =
        link.has(Kind.FORCE | Kind.NEED | Kind.RESTART)
            && first.is(Task.STOP)
            && !first.runnable()
            && first.resource != null
            && !first.resource.isManaged()
            && first.resource.isBlocked();
    if (!blocked || !then.runnable()) {
      return 0;
    }
    changes.forbid(then);
    return ActionPairUpdater.THEN;
  }

  private int requireIf(boolean condition, Action then, Action first) {
    if (!condition || then.required()) {
      return 0;
    }
    changes.require(then, first);
    return ActionPairUpdater.THEN;
  }

  private int forbidIf(boolean condition, Action then, Action first) {
    if (!condition || !then.runnable()) {
      return 0;
    }
    changes.forbid(then, first);
    return ActionPairUpdater.THEN;
  }

  private int forbidNeeded(Action first, Action then, int view) {
    if ((view & ActionViews.OPTIONAL) != 0 || !first.runnable()) {
      return 0;
    }
    changes.forbid(first, then);
    return ActionPairUpdater.FIRST;
  }
}
