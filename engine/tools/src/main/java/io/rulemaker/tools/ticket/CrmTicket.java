package io.rulemaker.tools.ticket;

import io.rulemaker.admin.Admin;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.Element;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Retry;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code crm_ticket}: reads and changes the tickets of this site. */
@CommandLine.Command(description = "Read and change the tickets of this site.")
public final class CrmTicket extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();

  private static final String GRANT_WARNING =
      """
      This command cannot help you verify whether '%1$s' has been already granted elsewhere.
      If you really want to grant '%1$s' to this site now, and you know what you are doing,
      please specify --force.""";
  private static final String REVOKE_WARNING =
      """
      Revoking '%1$s' can trigger the specified 'loss-policy'(s) relating to '%1$s'.

      You can check that with:
      crm_ticket --ticket %1$s --constraints

      Otherwise before revoking '%1$s', you may want to make '%1$s' standby with:
      crm_ticket --ticket %1$s --standby

      If you really want to revoke '%1$s' from this site now, and you know what you are doing,
      please specify --force.""";

  @Mixin private final TicketOptions changes = new TicketOptions();

  @Option(
      names = {"-t", "--ticket"},
      paramLabel = "ID",
      description = "ID of the ticket to query or change.")
  private String ticket;

  @Option(
      names = {"-d", "--default"},
      paramLabel = "VALUE",
      description = "With --get-attr, print this value if the attribute is not set.")
  private String defaultValue;

  @Option(
      names = {"-f", "--force"},
      description = "Confirm that the ticket should be granted or revoked.")
  private boolean force;

  @Option(
      names = {"-V", "--verbose", "-Q", "--quiet"},
      description = "Accepted for compatibility; the output is the same.")
  boolean[] verbosity;

  @Option(
      names = {"-n", "--set-name", "-i", "--nvpair"},
      paramLabel = "ID",
      description =
          "Accepted for compatibility; tickets have no attribute sets or name-value pairs.")
  String[] obsoleteIds;

  private Element cib;
  private TicketView tickets;

  public CrmTicket() {
    commands.add(
        "-l --info",
        "Print the state of tickets.",
        none -> list(id -> tickets.describe(id, false)));
    commands.add(
        "-L --details",
        "Print the state and attributes of tickets.",
        none -> list(id -> tickets.describe(id, true)));
    commands.add("-w --raw", "Print the IDs of tickets.", none -> list(id -> id));
    commands.add("-q --query-xml", "Print the ticket state as XML.", none -> printStates());
    commands.add(
        "-c --constraints", "Print the ticket constraints as XML.", none -> printConstraints());
    commands.add(
        "-G --get-attr NAME", "Print the value of this ticket attribute.", this::printAttribute);
    commands.add("-C --cleanup", "Delete the ticket's state from the CIB.", none -> removeState());
  }

  @Override
  protected ExitStatus run() {
    TicketUpdate update = changes.update();
    if (commands.isGiven() != update.isEmpty()) {
      throw ExitStatus.USAGE.exception(
          update.isEmpty() ? "Must supply a command" : "Cannot combine a change with this command");
    }
    cib = read(call.admin());
    tickets = new TicketView(cib, output.times());
    if (!commands.run()) {
      modify(update);
    }
    return ExitStatus.OK;
  }

  private static Element read(Admin admin) {
    try {
      return admin.state().cib();
    } catch (ToolException e) {
      throw e.status().exception("Could not get local CIB: " + e.getMessage());
    }
  }

  private void list(UnaryOperator<String> line) {
    if (ticket != null) {
      tickets.require(ticket);
    }
    List<String> ids = ticket == null ? tickets.ids() : List.of(ticket);
    ids.forEach(id -> output.line(line.apply(id)));
    if (!ids.isEmpty()) {
      XmlNode all = output.xml().add("tickets");
      ids.forEach(id -> all.add(tickets.xml(id)));
    }
  }

  private void printStates() {
    List<Element> states = TicketView.states(cib, ticket);
    printXml(
        "State", ticket == null ? cib.childrenOf("status", "tickets") : states, "query ticket XML");
    XmlNode all = output.xml().add("tickets");
    states.forEach(state -> state.forEachAttribute(all.add("ticket")::set));
  }

  private void printConstraints() {
    List<Element> constraints = tickets.constraints(ticket);
    printXml("Constraints", constraints, "show ticket constraints");
    XmlNode all = output.xml().add("tickets");
    XmlNode resources = output.xml().add("resources");
    for (Element constraint : constraints) {
      XmlNode entry = all.add("ticket").set("id", constraint.get("ticket"));
      entry.add("constraints").add(XmlNode.of(constraint));
      if (constraint.has("rsc")) {
        resources.add("resource").set("id", constraint.get("rsc"));
      }
    }
  }

  private void printXml(String title, List<Element> matches, String purpose) {
    if (matches.isEmpty()) {
      throw ExitStatus.NOSUCH.exception("Could not %s: No such device or address", purpose);
    }
    XmlNode all = new XmlNode("xpath-query");
    matches.forEach(match -> all.add(XmlNode.of(match)));
    output.print(title + " XML:\n\n" + (matches.size() > 1 ? all : XmlNode.of(matches.get(0))));
  }

  private void printAttribute(String name) {
    requireTicket(ExitStatus.NOSUCH);
    String value = tickets.attributes(ticket).getOrDefault(name, defaultValue);
    if (value == null) {
      throw ExitStatus.NOSUCH.silentException();
    }
    output.line(value);
    XmlNode entry = output.xml().add("tickets").add("ticket").set("id", ticket);
    entry.add("attribute").set("name", name).set("value", value);
  }

  private void modify(TicketUpdate update) {
    requireTicket(ExitStatus.USAGE);
    if (update.grants() || update.revokes()) {
      requireForce(update.grants() ? GRANT_WARNING : REVOKE_WARNING);
    }
    store("modify", update, document -> update.applyTo(document, ticket));
  }

  private void removeState() {
    requireTicket(ExitStatus.USAGE);
    if (!force) {
      tickets.require(ticket);
    }
    if (tickets.isGranted(ticket) && !force) {
      warn(REVOKE_WARNING);
      throw ExitStatus.INSUFFICIENT_PRIV.silentException();
    }
    if (!TicketView.states(cib, ticket).isEmpty()) {
      TicketUpdate update = new TicketUpdate();
      update.removals.addAll(tickets.attributes(ticket).keySet());
      store(
          "clean up",
          update,
          document -> TicketView.states(document, ticket).forEach(Element::detach));
      output.line("Cleaned up " + ticket);
    }
  }

  private void store(String verb, TicketUpdate update, Consumer<Element> editor) {
    if (call.isOnFile()) {
      try {
        call.file().orElseThrow().edit(editor);
      } catch (ToolException e) {
        throw e.status().exception("Could not %s ticket: %s", verb, e.getMessage());
      }
    } else {
      Retry.apply(call.admin(), update.change(ticket));
    }
  }

  private void requireTicket(ExitStatus otherwise) {
    if (ticket == null) {
      throw otherwise.exception("Must supply ticket ID with -t");
    }
  }

  private void requireForce(String warning) {
    if (!force) {
      warn(warning);
      throw ExitStatus.INSUFFICIENT_PRIV
          .orInVersion3(ExitStatus.UNSAFE)
          .exception("Ticket modification not allowed");
    }
  }

  private void warn(String warning) {
    output.line(warning, ticket);
    if (output.isXml()) {
      output.error(warning.formatted(ticket));
    }
  }
}
