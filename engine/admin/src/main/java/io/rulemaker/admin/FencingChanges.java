package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;
import static io.rulemaker.admin.common.AdminException.Kind.TRY_AGAIN;
import static io.rulemaker.admin.common.AdminException.Kind.UNCONFIRMED;
import static io.rulemaker.admin.common.AdminException.Kind.UNREACHABLE;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ConvergenceWaiter;
import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.controller.Members;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.fencing.FencingHistory;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Changes that fence a node manually or confirm that it is down. */
public final class FencingChanges {
  private static final Set<String> ACTIONS = Set.of("off", "reboot", "on");
  private static final int NEW_LEADER_TIMEOUT_SECONDS = 60;
  private static final int PENDING_TIMEOUT_SECONDS = 3_600;

  private FencingChanges() {}

  /**
   * Fences a node immediately, regardless of the policies, and waits for the result.
   *
   * @param action {@code off}, {@code reboot} or {@code on}; null for the configured action
   */
  public static Change fence(String node, String action) {
    return fence(node, action, null);
  }

  /** Like {@link #fence(String, String)}, with a tag that identifies the client in the history. */
  public static Change fence(String node, String action, String tag) {
    if (action != null && !ACTIONS.contains(action)) {
      throw INVALID_ARGUMENT.exception(
          "Invalid fencing action '%s': expected off, reboot or on.", action);
    }
    return context -> {
      Reply.State state = context.state();
      Cibs.requireNode(state.cib(), node);
      String effective =
          action != null ? action : Cibs.observe(state.cib()).options().fencingAction;
      String description = "Fenced " + node + " (" + effective + ")";
      Predicate<Reply.Fencing> recent =
          entry -> entry.target().equals(node) && !state.fencings().contains(entry);
      if (!context.options().dryRun()) {
        context.note("Fencing " + node + " (" + effective + "): waiting for the result");
      }
      Reply reply;
      try {
        reply = context.connection().ask(new Command.FenceNow(node, effective, tag));
      } catch (AdminException e) {
        Predicate<Reply.Fencing> requested =
            entry ->
                entry.action().equals(effective) && !entry.origin().equals(FencingHistory.CLUSTER);
        // The history cannot distinguish this request from an equal one that began before it.
        boolean ambiguous =
            state.fencings().stream()
                .filter(entry -> entry.target().equals(node) && entry.outcome().equals("pending"))
                .anyMatch(requested);
        if (e.kind() != UNREACHABLE || ambiguous || !awaitPending(context, recent.and(requested))) {
          throw e;
        }
        context.completed(description);
        return;
      }
      if (node.equals(state.leader()) && reply.isRefused(Reply.Kind.NO_LEADER)) {
        context.note(node + " was the leader: waiting for the next leader to fence it");
        awaitNewLeader(context, node, recent);
        context.completed(description);
      } else {
        context.accept(reply, description);
      }
    };
  }

  /**
   * Follows a fencing in the history, because it takes longer than a client waits for a reply.
   * Returns false if the history does not show its result.
   */
  private static boolean awaitPending(ChangeContext context, Predicate<Reply.Fencing> own) {
    BooleanSupplier ended =
        () ->
            context.state().fencings().stream()
                .filter(own)
                .noneMatch(entry -> entry.outcome().equals("pending"));
    return ConvergenceWaiter.poll(PENDING_TIMEOUT_SECONDS, ended) && isFenced(context.state(), own);
  }

  /**
   * Waits for the fencing result in the new leader's history, because the old leader has resigned
   * or is down.
   */
  private static void awaitNewLeader(
      ChangeContext context, String node, Predicate<Reply.Fencing> own) {
    BooleanSupplier begun = () -> context.state().fencings().stream().anyMatch(own);
    if (!ConvergenceWaiter.poll(NEW_LEADER_TIMEOUT_SECONDS, begun) || !awaitPending(context, own)) {
      throw TRY_AGAIN.exception(
          "The new leader has not reported the result of fencing %1$s. See 'rulemaker fence history %1$s'.",
          node);
    }
  }

  private static boolean isFenced(Reply.State state, Predicate<Reply.Fencing> own) {
    for (Reply.Fencing fencing : state.fencings().stream().filter(own).toList()) {
      if (fencing.outcome().equals("done")) {
        return true;
      } else if (fencing.outcome().equals("failed")) {
        throw TRY_AGAIN.exception("Failed to fence %s: %s", fencing.target(), fencing.detail());
      }
    }
    return false;
  }

  /**
   * Removes the completed fencing operations of a node from the history. A null node selects all
   * nodes.
   */
  public static Change clearHistory(String node) {
    return context ->
        context.submit(new Command.ClearFencingHistory(node), "Cleared the fencing history");
  }

  /**
   * Treats a node as fenced because the operator confirms it is down. Requires the force option.
   */
  public static Change confirmDown(String node) {
    return context -> {
      Reply.State state = context.state();
      Cibs.requireNode(state.cib(), node);
      if (!state.quorate() && state.voting().witness() != null) {
        context.warn("This does not replace the vote of the witness. See 'rulemaker status'.");
      } else if (!state.quorate()
          && Members.of(state.cib())
              .filter(all -> all.twoNode() && all.names().contains(node))
              .isPresent()) {
        context.warn(
            "%s continues with its own configuration, so changes that only %s has stored are lost."
                    .formatted(state.node(), node)
                + " If possible, start the member that was running last instead.");
      }
      if (!context.options().force()) {
        throw UNCONFIRMED.exception(
            "If %s is still running, this causes a split brain and can lose data. Verify that it is"
                + " powered off, then confirm with --force.",
            node);
      }
      context.submit(new Command.ConfirmDown(node), "Confirmed that " + node + " is down");
    };
  }
}
