package io.rulemaker.cli.live;

import static io.rulemaker.engine.history.Incident.seconds;

import io.rulemaker.cli.console.CommandFailure;
import io.rulemaker.cli.console.ExitCodes;
import io.rulemaker.engine.cib.Element;
import io.rulemaker.engine.history.Incident;
import io.rulemaker.engine.member.Command;
import io.rulemaker.engine.member.Reply;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows recent incidents and their impact. */
@picocli.CommandLine.Command(
    name = "incident",
    description = {
      "Show recent incidents: failures, downtime and the cluster's response. Each"
          + " member keeps the last 100 incidents."
    })
final class IncidentCommand extends ClusterQueryCommand {

  @picocli.CommandLine.Command(
      name = "list",
      description = "List incidents: ongoing ones first, then the newest first.")
  static void list(@Mixin LiveSession session, @Mixin Output output) throws CommandFailure {
    Reply.Account account = account(session, null);
    List<Incident> incidents = account.incidents();
    output.show(
        session.console(),
        () -> {
          if (incidents.isEmpty()) {
            session.line(nothing(account));
          } else {
            tellAbsence(session, account);
          }
          incidents.forEach(incident -> session.line(incident.id() + "  " + incident.account()));
        },
        () -> incidents,
        () -> {
          Element list = new Element("incidents");
          incidents.forEach(incident -> list.add(xml(incident)));
          return list;
        });
  }

  @picocli.CommandLine.Command(
      name = "show",
      description = "Show an incident (default: an ongoing one, or else the newest).")
  static void show(
      @Mixin LiveSession session,
      @Mixin Output output,
      @Parameters(
              arity = "0..1",
              paramLabel = "INCIDENT",
              description = "Incident ID, as shown by 'list'.")
          String id)
      throws CommandFailure {
    Reply.Account account = account(session, id);
    List<Incident> incidents = account.incidents();
    if (incidents.isEmpty()) {
      throw new CommandFailure(ExitCodes.NO_SUCH_THING, nothing(account));
    }
    Incident incident = incidents.get(0);
    output.show(
        session.console(),
        () -> {
          tellAbsence(session, account);
          tell(session, incident);
        },
        () -> incident,
        () -> xml(incident));
  }

  /** Warns that this member may have missed the newest incident because it was down itself. */
  private static void tellAbsence(LiveSession session, Reply.Account account) {
    boolean knows = account.incidents().stream().anyMatch(each -> each.toMs() >= account.sinceMs());
    if (!knows) {
      session.line(
          "this member was itself away until "
              + Instant.ofEpochSecond(account.sinceMs() / 1000)
              + "; another one may know a newer incident: 'rulemaker incident show' there");
    }
  }

  private static String nothing(Reply.Account account) {
    return account.sinceMs() == 0
        ? "this member does not follow the cluster yet, and knows no incident"
        : "nothing failed since this member joined, "
            + Instant.ofEpochSecond(account.sinceMs() / 1000)
            + "; another one may know what failed before";
  }

  private static Reply.Account account(LiveSession session, String id) throws CommandFailure {
    Reply reply = session.ask(new Command.LookBack(id));
    if (reply instanceof Reply.Account account) {
      return account;
    }
    throw id != null
            && reply instanceof Reply.Refused refused
            && refused.kind() == Reply.Kind.INVALID
        ? new CommandFailure(ExitCodes.NO_SUCH_THING, refused.text())
        : LiveSession.refused(reply);
  }

  private static void tell(LiveSession session, Incident incident) {
    session.line(
        "%s  %s; %s"
            .formatted(
                incident.id(),
                incident.what(),
                incident.lasts()
                    ? incident.away()
                    : "over after " + seconds(incident.toMs() - incident.fromMs())));
    incident.failures().stream()
        .filter(failure -> !failure.equals(incident.what()))
        .forEach(failure -> session.line("  then: " + failure));
    for (Incident.Outage outage : incident.outages()) {
      session.line(
          "  away: "
              + outage.service()
              + " for "
              + seconds(outage.ms())
              + ", "
              + outage.from()
              + (outage.to().isEmpty() ? ", and still" : " -> " + outage.to()));
    }
    incident
        .decisions()
        .forEach(
            decision -> {
              session.line(
                  "  after %s decided, because %s:"
                      .formatted(seconds(decision.atMs() - incident.fromMs()), decision.text()));
              decision.details().forEach(line -> session.line("    " + line));
            });
    if (!incident.longest().isEmpty()) {
      session.line("  longest: " + incident.longest());
    }
    if (incident.remedy() != null) {
      session.line("  less harm another time after: rulemaker " + incident.remedy());
    }
  }

  private static Element xml(Incident incident) {
    Element xml =
        new Element("incident")
            .set("id", incident.id())
            .set("what", incident.what())
            .set("ms", Long.toString(incident.toMs() - incident.fromMs()))
            .set("over", Boolean.toString(!incident.lasts()))
            .set("remedy", incident.remedy());
    for (Incident.Outage outage : incident.outages()) {
      xml.add(new Element("outage"))
          .set("service", outage.service())
          .set("from", outage.from())
          .set("to", outage.to())
          .set("ms", Long.toString(outage.ms()));
    }
    return xml;
  }
}
