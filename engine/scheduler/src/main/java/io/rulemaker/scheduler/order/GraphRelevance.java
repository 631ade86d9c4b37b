package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;

/** Determines which actions are executed and which of their inputs they wait for (OG-39, OG-40). */
final class GraphRelevance {
  private static final int ORDER_ONLY_KINDS =
      Kind.ORDER | Kind.GRAPH_FIRST | Kind.GRAPH_THEN | Kind.GUEST_OK;

  private GraphRelevance() {}

  /** Returns whether an action belongs in the graph (OG-40). */
  static boolean includes(Action action) {
    if (!action.runnable() || (!action.required() && !action.alwaysInGraph())) {
      return false;
    }
    if (action.resource != null
        && !action.resource.isManaged()
        && !action.is(Task.MONITOR)
        && !action.meta.containsKey("interval")) {
      return false;
    }
    if (action.pseudo() || action.is(Task.STONITH) || action.is(Task.DO_SHUTDOWN)) {
      return true;
    }
    Node node = action.node();
    if (node == null) {
      return false;
    }
    return action.is(Task.LRM_DELETE)
        || (node.isGuest() && !node.resetNeeded())
        || node.isOnlineAndClean();
  }

  /**
   * Returns whether {@code then} waits for an input link (OG-39). Disables the link if it does not
   * apply to the nodes on which the two actions run.
   */
  static boolean includes(Link link, Action then) {
    Action first = link.other;
    int kinds = link.kinds();
    if (kinds == Kind.NONE || isIgnoredWhileUnrunnable(first, kinds)) {
      return false;
    }
    if (first.migratable()
        && ((kinds & Kind.IF_UNMIG) != 0
            || (kinds == Kind.ORDER && first.key.endsWith("_stop_0")))) {
      return false;
    }
    if (kinds == Kind.LOAD || kinds == Kind.ANTI) {
      boolean holds = kinds == Kind.LOAD ? sharesLoad(first, then) : freesNode(first, then);
      if (!holds) {
        link.disable();
      }
      return holds;
    }
    if (isAbandonedStop(first, then)) {
      return false;
    }
    return first.required() || first.alwaysInGraph() || includes(first);
  }

  private static boolean isIgnoredWhileUnrunnable(Action first, int kinds) {
    return !first.runnable()
        && ((kinds & ~ORDER_ONLY_KINDS) == 0 || (kinds & (Kind.MIN | Kind.MIG_GATE)) != 0);
  }

  private static boolean sharesLoad(Action first, Action then) {
    if (then.is(Task.MIGRATE_TO)) {
      return then.resource != null && first.node() == then.resource.placement.assigned();
    }
    return first.node() == then.node() && first.required();
  }

  private static boolean freesNode(Action first, Action then) {
    return !Changes.differ(first.node(), then.node()) && first.required();
  }

  /**
   * Returns whether {@code first} is the stop of a failed, unmanaged resource and {@code then}
   * belongs to a clone instance. The instance does not wait for such a stop.
   */
  private static boolean isAbandonedStop(Action first, Action then) {
    Resource stopped = first.resource;
    return first.is(Task.STOP)
        && stopped != null
        && stopped != then.resource
        && stopped.hasFailed()
        && !stopped.isManaged()
        && then.resource != null
        && then.resource.enclosingClone() != null;
  }
}
