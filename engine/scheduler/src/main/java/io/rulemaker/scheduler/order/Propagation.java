package io.rulemaker.scheduler.order;

import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.request.Orderings;
import java.util.ArrayDeque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Propagates flags along links (OG-22, OG-25). An update examines all inputs of an action, and each
 * change immediately triggers further updates. The update order affects the result, because the
 * first recorded reason is kept.
 *
 * <p>Two optimizations leave the result unchanged. To save time, a link is skipped if neither of
 * its actions has changed since the link was last applied. To avoid a stack overflow on long
 * chains, updates beyond a maximum depth are deferred until the stack has unwound.
 */
final class Propagation {
  /** The maximum depth of nested updates; each uses about six stack frames. */
  private static final int MAX_DEPTH = 250;

  private final Changes changes = new Changes();
  private final Map<Action, Action> completions = new IdentityHashMap<>();
  private final LinkEffects effects;
  private final ColocationDependents dependents;
  private final ArrayDeque<Runnable> deferredUpdates = new ArrayDeque<>();
  private int depth;

  Propagation(Cluster cluster) {
    ActionViews views = new ActionViews(cluster, changes);
    effects = new LinkEffects(changes, views, new LinkPropagation(cluster, this, changes, views));
    dependents = new ColocationDependents(cluster, this, changes);
  }

  /** Blocks the colocation dependents of unrunnable starts and promotions (phase E, OG-19). */
  void blockDependents(List<Action> actions) {
    for (int i = actions.size() - 1; i >= 0; i--) {
      blockColocatedDependents(actions.get(i));
      runDeferredUpdates();
    }
  }

  /** Updates the flags of every action, newest first (phase G, OG-22). */
  void updateAll(List<Action> actions) {
    for (int i = actions.size() - 1; i >= 0; i--) {
      update(actions.get(i));
      runDeferredUpdates();
    }
  }

  /** Applies the triggers that depend on whether an action runs, now that this is known. */
  void applyConditionalTriggers(List<Action> actions) {
    if (conditionalTriggers(actions).findAny().isPresent()) {
      effects.enableConditionalTriggers();
      changes.markAllChanged();
      updateAll(actions);
      conditionalTriggers(actions)
          .forEach(
              link ->
                  link.replace(
                      Kind.FORCE_IF_RUNNABLE, link.other.runnable() ? Kind.FORCE : Kind.ORDER));
    }
  }

  private static Stream<Link> conditionalTriggers(List<Action> actions) {
    return actions.stream()
        .flatMap(then -> then.inputs.stream())
        .filter(link -> link.has(Kind.FORCE_IF_RUNNABLE));
  }

  private void runDeferredUpdates() {
    while (!deferredUpdates.isEmpty()) {
      deferredUpdates.poll().run();
    }
  }

  /** Updates an action and, transitively, all actions affected by its changes (OG-25). */
  void update(Action then) {
    if (depth == MAX_DEPTH) {
      deferredUpdates.add(() -> update(then));
      return;
    }
    depth++;
    boolean wasRunnable = then.runnable();
    boolean changed = then.minRunnablePredecessors() > 0 ? countInputs(then) : applyInputs(then);
    if (changed) {
      if (wasRunnable && !then.runnable()) {
        blockColocatedDependents(then);
      }
      update(then);
      updateOutputs(then);
    }
    depth--;
  }

  /** Blocks the colocation dependents of an unrunnable action's resource (OG-19). */
  void blockColocatedDependents(Action action) {
    if (depth == MAX_DEPTH) {
      deferredUpdates.add(() -> blockColocatedDependents(action));
      return;
    }
    depth++;
    dependents.blockColocatedDependents(action);
    depth--;
  }

  /** Updates all actions that wait for {@code first}, newest link first. */
  void updateOutputs(Action first) {
    List<Link> outputs = first.outputs;
    for (int i = outputs.size() - 1; i >= 0; i--) {
      update(outputs.get(i).other);
    }
  }

  /** Re-evaluates an action that needs a minimum number of runnable predecessors (kind MIN). */
  private boolean countInputs(Action then) {
    int before = Changes.flags(then);
    if (count(then)) {
      // Count again, because the first pass may have redirected links from a collective's start to
      // its completion event.
      count(then);
    }
    if (Changes.flags(then) == before) {
      return false;
    }
    changes.changed(then);
    return true;
  }

  private boolean count(Action then) {
    effects.recount(then);
    then.forbid();
    then.inputs.forEach(Link::reset);
    return applyInputs(then);
  }

  private boolean applyInputs(Action then) {
    List<Link> inputs = then.inputs;
    boolean changed = false;
    for (int i = inputs.size() - 1; i >= 0; i--) {
      Link link = inputs.get(i);
      int changedAt = Math.max(changes.last(link.other), changes.last(then));
      if (link.kinds() != Kind.NONE && link.isDue(changedAt, changes.now())) {
        changed |= applyInput(link, then);
      }
    }
    return changed;
  }

  /** Applies one input link. Returns true if {@code then} changed. */
  private boolean applyInput(Link link, Action then) {
    Action first = link.other;
    Node firstNode = Collectives.node(first);
    Node thenNode = Collectives.node(then);
    if (link.has(Kind.SAME_NODE) && Changes.differ(firstNode, thenNode)) {
      link.disable();
      return false;
    }
    boolean firstChanged = cancelFirst(link, first, then);
    boolean thenChanged;
    Action substitute =
        first.isCollective() && affectsOtherResources(first, then)
            ? completions.computeIfAbsent(first, Collectives::completion)
            : first;
    if (substitute == first) {
      int changed = effects.apply(link, then, firstNode, thenNode);
      firstChanged |= (changed & ActionPairUpdater.FIRST) != 0;
      thenChanged = (changed & ActionPairUpdater.THEN) != 0;
    } else {
      thenChanged = Orderings.link(substitute, then, link.kinds());
      if (thenChanged) {
        link.disable();
      }
    }
    if (firstChanged) {
      updateOutputs(substitute);
      update(substitute);
    }
    return thenChanged;
  }

  private static boolean affectsOtherResources(Action first, Action then) {
    Resource resource = first.resource;
    return resource != null
        && then.resource != null
        && resource != then.resource
        && !resource.isAncestorOf(then.resource);
  }

  private boolean cancelFirst(Link link, Action first, Action then) {
    if (!link.has(Kind.CANCEL_FIRST) || !then.required() || !first.required()) {
      return false;
    }
    changes.makeOptional(first);
    return true;
  }
}
