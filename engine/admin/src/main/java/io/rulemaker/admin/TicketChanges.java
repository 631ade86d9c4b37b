package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.change.Change;
import io.rulemaker.admin.change.ChangeContext;
import io.rulemaker.admin.change.ChangeResult;
import io.rulemaker.admin.change.TicketAction;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.admin.status.TicketState;
import io.rulemaker.controller.Event;
import io.rulemaker.membership.Command;
import java.util.List;

/**
 * Changes to tickets. A granted ticket allows this cluster to run the resources that depend on it.
 */
public final class TicketChanges {
  private TicketChanges() {}

  /**
   * Changes the state of a ticket. Requires the force option if the ticket is unknown: it has no
   * recorded state and no constraint refers to it.
   */
  public static Change of(String ticket, TicketAction action) {
    return context -> {
      List<TicketState> tickets = TicketState.of(Cibs.observe(context.state().cib()));
      List<String> known = tickets.stream().map(TicketState::id).toList();
      if (!context.options().force() && !known.contains(ticket)) {
        throw NOT_FOUND.exception(
            "No constraint refers to ticket '%s'. The tickets are %s. Use --force to change"
                + " it anyway.",
            ticket, known);
      }
      switch (action) {
        case GRANT -> submit(context, ticket, true, null, "Granted");
        case REVOKE -> submit(context, ticket, false, null, "Revoked");
        case STANDBY -> submit(context, ticket, null, true, "Enabled standby for");
        case ACTIVATE -> submit(context, ticket, null, false, "Activated");
      }
      TicketState before =
          known.contains(ticket)
              ? tickets.get(known.indexOf(ticket))
              : new TicketState(ticket, false, false);
      if (changes(before, action)) {
        context.undoWith(new ChangeResult.Undo(null, ticket, action.inverse()));
      }
    };
  }

  private static boolean changes(TicketState state, TicketAction action) {
    return switch (action) {
      case GRANT -> !state.granted();
      case REVOKE -> state.granted();
      case STANDBY -> !state.standby();
      case ACTIVATE -> state.standby();
    };
  }

  private static void submit(
      ChangeContext context, String ticket, Boolean granted, Boolean standby, String verb) {
    context.submit(
        new Command.SubmitEvent(new Event.TicketChanged(ticket, granted, standby)),
        verb + " ticket " + ticket);
  }
}
