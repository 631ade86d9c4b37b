package io.rulemaker.scheduler.summary;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.Actions;
import java.util.function.Consumer;

/** Builds the summary rows that describe the net effect of a primitive's actions (SO-24). */
final class SummaryRows {
  private final Primitive resource;
  private final Consumer<TransitionSummary.Row> into;
  private final Node current;
  private final Node assigned;

  /** The current role; Started if the resource is recorded as stopped but active on a node. */
  private final Role role;

  private Action start;
  private Action stop;
  private Action promote;
  private Action demote;

  private SummaryRows(Primitive resource, Consumer<TransitionSummary.Row> into) {
    this.resource = resource;
    this.into = into;
    this.current = resource.currentNode();
    this.assigned = resource.placement.assigned();
    this.role = current != null && resource.role() == Role.STOPPED ? Role.STARTED : resource.role();
  }

  static void collect(Primitive resource, Consumer<TransitionSummary.Row> into) {
    SummaryRows rows = new SummaryRows(resource, into);
    if (!resource.isManaged() || (rows.current == null && rows.assigned == null)) {
      return;
    }
    if (resource.seen.removed() && rows.current == null) {
      return;
    }
    rows.findActions();
    if (rows.role == resource.nextRole()) {
      rows.handleUnchangedRole();
    } else {
      rows.handleRoleChange();
    }
  }

  private void findActions() {
    start = Actions.oldest(resource, Task.START, assigned);
    boolean anyStop = start == null || !start.runnable();
    stop = Actions.oldest(resource, Task.STOP, anyStop ? null : current);
    if (stop == null && resource.plan.hasUnexpectedStop()) {
      stop = Actions.oldest(resource, Task.STOP, null);
    }
    promote = Actions.oldest(resource, Task.PROMOTE, assigned);
    demote = Actions.oldest(resource, Task.DEMOTE, assigned);
  }

  /** Emits the row for a resource whose role does not change (SO-24, first table). */
  private void handleUnchangedRole() {
    Action migration = Actions.oldest(resource, Task.MIGRATE_FROM, assigned);
    if (migration != null && migration.runnable() && current != null) {
      show("Migrate", current, assigned, start, start);
    } else if (isRequiredAction(Actions.oldest(resource, Task.RELOAD_AGENT, null))) {
      show("Reload", current, assigned, start, start);
    } else if (!isRequiredAction(start)) {
      if (isRequiredAction(demote) && isRequiredAction(promote)) {
        show("Re-promote", current, assigned, promote, demote);
      }
    } else if (!start.runnable()) {
      showStop(current, stop);
    } else if (moves()) {
      show(resource.hasFailed() ? "Recover" : "Move", current, assigned, stop, stop);
    } else if (resource.hasFailed()) {
      show("Recover", current, null, stop, stop);
    } else {
      show("Restart", current, assigned, start, start);
    }
  }

  /** Emits the rows for a resource whose role changes (SO-24, second table). */
  private void handleRoleChange() {
    Role next = resource.nextRole();
    if (stop != null && (next == Role.STOPPED || (start != null && !start.runnable()))) {
      for (Node node : resource.seen.activeOn) {
        showStop(node, Actions.oldest(resource, Task.STOP, node));
      }
    } else if (stop != null && resource.hasFailed() && resource.stopsToRecover()) {
      show("Recover", current, assigned, stop, start);
    } else if (moves()) {
      show("Move", current, assigned, stop, stop);
    } else if (isRequiredAction(Actions.oldest(resource, Task.RELOAD_AGENT, null))) {
      show("Reload", current, assigned, start, start);
    } else if (isRequiredAction(stop)) {
      show("Restart", current, assigned, start, start);
    } else if (role == Role.PROMOTED) {
      show("Demote", current, assigned, demote, demote);
    } else if (next == Role.PROMOTED) {
      show("Promote", current, assigned, promote, promote);
    } else if (role == Role.STOPPED && next.above(Role.STOPPED)) {
      show("Start", null, assigned, start, start);
    }
  }

  private static boolean isRequiredAction(Action action) {
    return action != null && action.required();
  }

  private boolean moves() {
    return current != null && assigned != null && current != assigned;
  }

  /**
   * Emits a Stop row with the stop's reason, or with the start's reason if the stop has none.
   *
   * @param there the stop action on {@code node}; null if there is none
   */
  private void showStop(Node node, Action there) {
    show("Stop", node, null, there, there != null && there.reason() != null ? there : start);
  }

  /**
   * Emits a row.
   *
   * @param acting the action that performs the change; the row is marked as blocked if it is
   *     unrunnable
   * @param reason the action whose reason is shown
   */
  private void show(String kind, Node from, Node to, Action acting, Action reason) {
    into.accept(
        new TransitionSummary.Row(
            kind,
            resource,
            role,
            resource.nextRole(),
            from,
            to,
            reason == null ? null : reason.reason(),
            acting != null && !acting.runnable()));
  }
}
