package io.rulemaker.scheduler.order;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.Collections;

/**
 * Applies one ordering kind to the flags of its two actions (OG-28, OG-32, OG-33). Flags change in
 * only one direction here: optional becomes required, and runnable becomes unrunnable.
 */
record ActionPairUpdater(Changes changes) {
  /** Result bit: the flags of {@code first} changed. */
  static final int FIRST = 1;

  /** Result bit: the flags of {@code then} changed. */
  static final int THEN = 2;

  /**
   * Applies one ordering kind to a pair of actions.
   *
   * @param resource the resource for which the kind is evaluated
   * @param view the effective flags of {@code first}; see {@link ActionViews}
   * @param kind one of the bits of {@link Kind}
   * @return a combination of {@link #FIRST} and {@link #THEN} that indicates whose flags changed
   */
  int apply(Resource resource, Action first, Action then, int view, int kind) {
    int firstBefore = Changes.flags(first);
    int thenBefore = Changes.flags(then);
    switch (kind) {
      case Kind.ASYM -> blockAsymmetric(first, then);
      case Kind.NEED -> need(first, then, view);
      case Kind.NEED_PROMOTED -> applyNeedPromoted(first, then);
      case Kind.MIG_GATE -> gateMigration(first, then);
      case Kind.ELSE_REAL -> makeReal(first, then);
      case Kind.BLOCK -> block(first, then, view);
      case Kind.FORCE -> force(first, then, view);
      case Kind.FORCE_IF_RUNNABLE -> {
        if ((view & ActionViews.RUNNABLE) != 0) {
          force(first, then, view);
        }
      }
      case Kind.RESTART -> {
        if (resource instanceof Primitive) {
          coupleRestart(first, then);
        }
      }
      default -> {} // The other kinds do not change flags.
    }
    return (Changes.flags(first) == firstBefore ? 0 : FIRST)
        | (Changes.flags(then) == thenBefore ? 0 : THEN);
  }

  /** Blocks {@code then} if it is asymmetrically ordered after an unrunnable action (OG-33). */
  private void blockAsymmetric(Action first, Action then) {
    if (first.runnable() || then.resource == null || isNoOp(then)) {
      return;
    }
    changes.require(then, first);
    changes.forbid(then, first);
  }

  /**
   * Returns whether the action is a no-op: an optional stop of a stopped resource, or an optional
   * start on the node where the resource already runs.
   */
  private static boolean isNoOp(Action then) {
    Resource resource = then.resource;
    return !then.required()
        && ((then.is(Task.STOP) && resource.role() == Role.STOPPED)
            || (then.is(Task.START)
                && resource.seen.activeOn.equals(Collections.singletonList(then.node()))));
  }

  private void need(Action first, Action then, int view) {
    if (then.required() && (view & ActionViews.MIGRATABLE) != 0 && !then.migratable()) {
      changes.forbidMigration(first, then);
    }
  }

  private void applyNeedPromoted(Action first, Action then) {
    if (then.required() && then.resource != null && then.resource.role() == Role.PROMOTED) {
      changes.require(first, then);
      if (!then.migratable()) {
        changes.forbidMigration(first, then);
      }
    }
  }

  private void gateMigration(Action first, Action then) {
    if (!then.migratable() || !then.runnable()) {
      changes.forbid(first, then);
    }
    if (then.required()) {
      changes.require(first, then);
    }
  }

  private void makeReal(Action first, Action then) {
    if (!first.runnable()) {
      changes.forbidMigration(then, first);
      changes.makeReal(then);
    }
  }

  private void block(Action first, Action then, int view) {
    if ((view & ActionViews.RUNNABLE) == 0 && then.runnable()) {
      changes.forbid(then, first);
      changes.forbidMigration(then, first);
    }
  }

  private void force(Action first, Action then, int view) {
    if ((view & ActionViews.OPTIONAL) == 0 && !then.required() && !first.migratable()) {
      changes.require(then, first);
    }
  }

  /**
   * Marks the stop {@code first} as required if {@code then} is required or is an unrunnable start
   * of the same resource (OG-32).
   */
  private void coupleRestart(Action first, Action then) {
    boolean cannotRun =
        !then.runnable() && then.resource.isManaged() && then.resource == first.resource;
    if (!then.required() && !cannotRun) {
      return;
    }
    if (first.runnable() || then.required()) {
      changes.require(first, then);
    }
    if (!then.migratable()) {
      changes.forbidMigration(first, then);
    }
    if (first.required() && !first.runnable()) {
      changes.forbid(then, first);
    }
  }
}
