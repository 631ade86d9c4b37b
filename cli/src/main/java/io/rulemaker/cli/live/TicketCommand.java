package io.rulemaker.cli.live;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Ticket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for tickets, which authorize this site to run the resources that depend on them. */
@picocli.CommandLine.Command(
    name = "ticket",
    description = "Manage tickets, which authorize this site to run dependent resources.")
final class TicketCommand extends ClusterQueryCommand {

  @picocli.CommandLine.Command(name = "list", description = "List all tickets.")
  static void list(@Mixin LiveSession session, @Mixin Output output) throws CommandFailure {
    List<Map<String, Object>> tickets = all(LiveSession.observe(session.state().cib()));
    output.show(
        session.console(),
        () ->
            tickets.forEach(
                t ->
                    session.line(
                        t.get("id")
                            + "\t"
                            + (Boolean.TRUE.equals(t.get("granted")) ? "granted" : "revoked")
                            + (Boolean.TRUE.equals(t.get("standby")) ? " (standby)" : ""))),
        () -> tickets,
        () -> xml(tickets));
  }

  /** Returns all tickets with their state, in the structure used for JSON output. */
  static List<Map<String, Object>> all(Cluster cluster) {
    List<Map<String, Object>> tickets = new ArrayList<>();
    for (Ticket ticket : known(cluster).values()) {
      Map<String, Object> entry = new LinkedHashMap<>();
      entry.put("id", ticket.id());
      entry.put("granted", ticket.granted());
      entry.put("standby", ticket.standby());
      tickets.add(entry);
    }
    return tickets;
  }

  private static Element xml(List<Map<String, Object>> tickets) {
    Element list = new Element("tickets");
    for (Map<String, Object> ticket : tickets) {
      Element element = list.add(new Element("ticket"));
      ticket.forEach((name, value) -> element.set(name, String.valueOf(value)));
    }
    return list;
  }

  /** Options that select the ticket to change. */
  static final class TicketSelection {
    @Parameters(paramLabel = "TICKET")
    private String ticket;

    @Option(
        names = "--force",
        description = "Change the ticket even if no constraint refers to it.")
    private boolean force;
  }

  @picocli.CommandLine.Command(name = "grant", description = "Grant a ticket to this site.")
  static int grant(@Mixin MutatingSession session, @Mixin TicketSelection ticket)
      throws CommandFailure {
    return change(session, ticket, true, null, " is granted");
  }

  @picocli.CommandLine.Command(name = "revoke", description = "Revoke a ticket from this site.")
  static int revoke(@Mixin MutatingSession session, @Mixin TicketSelection ticket)
      throws CommandFailure {
    return change(session, ticket, false, null, " is revoked");
  }

  @picocli.CommandLine.Command(
      name = "standby",
      description = "Gracefully stop a ticket's resources without revoking the ticket.")
  static int standby(@Mixin MutatingSession session, @Mixin TicketSelection ticket)
      throws CommandFailure {
    return change(session, ticket, null, true, " is in standby");
  }

  @picocli.CommandLine.Command(name = "activate", description = "Take a ticket out of standby.")
  static int activate(@Mixin MutatingSession session, @Mixin TicketSelection ticket)
      throws CommandFailure {
    return change(session, ticket, null, false, " is active");
  }

  private static int change(
      MutatingSession session,
      TicketSelection changed,
      Boolean granted,
      Boolean standby,
      String becomes)
      throws CommandFailure {
    String ticket = changed.ticket;
    Cluster cluster = LiveSession.observe(session.state().cib());
    if (!changed.force && !known(cluster).containsKey(ticket)) {
      throw new CommandFailure(
          ExitCodes.NO_SUCH_THING,
          "no constraint names ticket [%s]; there are %s; --force changes it all the same"
              .formatted(ticket, known(cluster).keySet()));
    }
    session.carryOut(
        new Command.Happen(new Event.TicketChanged(ticket, granted, standby)),
        "ticket " + ticket + becomes);
    return ExitCodes.OK;
  }

  /** Returns the tickets that have a state or that constraints refer to, by name. */
  private static Map<String, Ticket> known(Cluster cluster) {
    Map<String, Ticket> known = new TreeMap<>(cluster.tickets);
    Element constraints = cluster.document.configuration("constraints");
    if (constraints != null) {
      for (Element constraint : constraints.children("rsc_ticket")) {
        String id = constraint.get("ticket");
        if (id != null) {
          known.computeIfAbsent(id, Ticket::new);
        }
      }
    }
    return known;
  }
}
