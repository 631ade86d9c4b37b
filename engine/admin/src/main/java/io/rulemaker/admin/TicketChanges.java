package io.rulemaker.admin;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;

import io.rulemaker.admin.change.Change;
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
      boolean granted = tickets.stream().anyMatch(it -> it.id().equals(ticket) && it.granted());
      boolean standby = tickets.stream().anyMatch(it -> it.id().equals(ticket) && it.standby());
      Step step =
          switch (action) {
            case GRANT -> new Step(true, null, "Granted", !granted);
            case REVOKE -> new Step(false, null, "Revoked", granted);
            case STANDBY -> new Step(null, true, "Enabled standby for", !standby);
            case ACTIVATE -> new Step(null, false, "Activated", standby);
          };
      Event event = new Event.TicketChanged(ticket, step.granted, step.standby);
      context.submit(new Command.SubmitEvent(event), step.verb + " ticket " + ticket);
      if (step.hasEffect) {
        context.undoWith(new ChangeResult.Undo(null, null, ticket, action.inverse()));
      }
    };
  }

  private record Step(Boolean granted, Boolean standby, String verb, boolean hasEffect) {}
}
