package io.rulemaker.cli.live;

import io.rulemaker.admin.TicketChanges;
import io.rulemaker.admin.change.TicketAction;
import io.rulemaker.admin.status.TicketState;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for tickets, which authorize this site to run the resources that depend on them. */
@Command(
    name = "ticket",
    description =
        "Manage tickets. A resource with a ticket constraint starts only while the ticket is"
            + " granted to this cluster.")
public final class TicketCommand extends ClusterQueryCommand {

  @Command(name = "list", description = "List the tickets and whether each is granted.")
  static void list(@Mixin LiveSession session) {
    List<TicketState> tickets = session.admin().cluster().tickets();
    session.output.list(tickets, TicketCommand::line, "tickets", "ticket");
  }

  private static String line(TicketState ticket) {
    return ticket.id()
        + (ticket.granted() ? "\tgranted" : "\trevoked")
        + (ticket.standby() ? " (standby)" : "");
  }

  @Command(
      name = "grant",
      description = "Grant a ticket to this cluster, so that its dependent resources may run.")
  static void grant(@Mixin MutatingSession session, @Mixin Target ticket) {
    ticket.apply(session, TicketAction.GRANT);
  }

  @Command(
      name = "revoke",
      description = "Revoke a ticket from this cluster, applying each constraint's loss-policy.")
  static void revoke(@Mixin MutatingSession session, @Mixin Target ticket) {
    ticket.apply(session, TicketAction.REVOKE);
  }

  @Command(
      name = "standby",
      description = "Gracefully stop a ticket's resources without revoking the ticket.")
  static void standby(@Mixin MutatingSession session, @Mixin Target ticket) {
    ticket.apply(session, TicketAction.STANDBY);
  }

  @Command(name = "activate", description = "Take a ticket out of standby.")
  static void activate(@Mixin MutatingSession session, @Mixin Target ticket) {
    ticket.apply(session, TicketAction.ACTIVATE);
  }

  static final class Target {
    @Parameters(paramLabel = "TICKET", description = "Name of the ticket.")
    private String ticket;

    @Option(
        names = "--force",
        description = "Change the ticket even if no constraint refers to it.")
    private boolean force;

    private void apply(MutatingSession session, TicketAction action) {
      session.apply(TicketChanges.of(ticket, action), session.options().withForce(force));
    }
  }
}
