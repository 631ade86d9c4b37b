package io.rulemaker.scheduler.order;

import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Changes action flags, records the reasons (AC-55), and maintains a logical clock of changes. A
 * link need not be applied again if neither of its actions has changed since the link was last
 * applied, which avoids most of the work of the fixed-point iteration. The view of a collective's
 * action depends on all its descendants, so each change is also recorded on all ancestors.
 */
final class Changes {
  private int clock;
  private int globalChangeAt;

  /** The time of each action's last change, indexed by action id. */
  private int[] changedAt = new int[64];

  /** The time of the last change to an action of each collective or its descendants. */
  private final Map<Resource, Integer> subtreeChangedAt = new IdentityHashMap<>();

  /** Returns the logical time, which is the number of changes so far. */
  int now() {
    return clock;
  }

  /** Returns the logical time of the last change that can affect an action's effective flags. */
  int last(Action action) {
    if (action.isCollective()) {
      return Math.max(subtreeChangedAt.getOrDefault(action.resource, 0), globalChangeAt);
    }
    return Math.max(action.id < changedAt.length ? changedAt[action.id] : 0, globalChangeAt);
  }

  void changed(Action action) {
    if (action.id >= changedAt.length) {
      changedAt = Arrays.copyOf(changedAt, 2 * action.id);
    }
    changedAt[action.id] = ++clock;
    for (Resource r = action.resource; r != null; r = r.parent) {
      if (r.isCollective()) {
        subtreeChangedAt.put(r, clock);
      }
    }
  }

  /** Records a change that may affect any action, such as a changed assignment. */
  void markAllChanged() {
    globalChangeAt = ++clock;
  }

  void require(Action action, Action cause) {
    if (!action.required()) {
      explain(action, "required", cause);
      require(action);
    }
  }

  /** Marks an action as required without recording a reason. */
  void require(Action action) {
    if (!action.required()) {
      action.require();
      changed(action);
    }
  }

  void forbid(Action action, Action cause) {
    if (action.runnable()) {
      explain(action, "unrunnable", cause);
      action.setBlocker(cause);
      forbid(action);
    }
  }

  /** Marks an action as unrunnable without recording a reason. */
  void forbid(Action action) {
    if (action.runnable()) {
      action.forbid();
      changed(action);
    }
  }

  void forbidMigration(Action action, Action cause) {
    if (action.migratable()) {
      action.forbidMigration();
      explain(action, "unmigrateable", cause);
      changed(action);
    }
  }

  void makeReal(Action action) {
    if (action.pseudo()) {
      action.makeReal();
      changed(action);
    }
  }

  void makeOptional(Action action) {
    if (action.required()) {
      action.makeOptional();
      changed(action);
    }
  }

  private static void explain(Action action, String what, Action cause) {
    if (action.reason() == null && action.resource != cause.resource) {
      String who = cause.resource == null ? "" : cause.resource.id + " ";
      action.explain(what + " " + who + cause.operation());
    }
  }

  /** Returns the flags that orderings can change, as a bit mask for comparison. */
  static int flags(Action action) {
    return (action.required() ? 1 : 0)
        | (action.runnable() ? 2 : 0)
        | (action.migratable() ? 4 : 0)
        | (action.pseudo() ? 8 : 0);
  }

  /** Returns whether both nodes are known and differ. */
  static boolean differ(Node a, Node b) {
    return a != null && b != null && a != b;
  }
}
