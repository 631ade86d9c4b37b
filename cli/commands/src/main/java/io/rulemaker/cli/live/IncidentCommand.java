package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.NOT_FOUND;
import static io.rulemaker.controller.report.Incident.seconds;

import io.rulemaker.cib.Element;
import io.rulemaker.cli.console.NewFiles;
import io.rulemaker.cli.console.Program;
import io.rulemaker.common.DurableFile.Access;
import io.rulemaker.controller.report.Incident;
import io.rulemaker.controller.report.Incidents;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows recent incidents and their impact. */
@Command(
    name = "incident",
    description =
        "Show recent incidents: failures, downtime and the cluster's response. Each member keeps"
            + " the last 100 incidents.")
public final class IncidentCommand extends ClusterQueryCommand {

  @Command(
      name = "list",
      description = "List incidents, newest first, with ongoing ones at the top.")
  static void list(@Mixin LiveSession session) {
    Incidents reply = session.admin().history().incidents(null);
    List<Incident> incidents = reply.incidents();
    warnIfIncomplete(session, reply);
    session.output.show(
        incidents,
        () -> {
          if (incidents.isEmpty()) {
            session.line(noIncidents(reply));
          }
          incidents.forEach(incident -> session.line(incident.id() + "  " + incident.account()));
        },
        () -> {
          Element list = new Element("incidents");
          incidents.forEach(incident -> list.add(xml(incident)));
          return list;
        });
  }

  @Command(
      name = "show",
      description =
          "Show the failures, downtime and decisions of an incident (default: the first that"
              + " 'incident list' shows).")
  static void show(
      @Mixin LiveSession session,
      @Parameters(
              arity = "0..1",
              paramLabel = "INCIDENT",
              description = "Incident ID, as shown by 'incident list'.")
          String id) {
    Incident incident = find(session, id);
    if (!incident.unknown().isEmpty()) {
      session.output.console.error(
          "This is the view of one member. If it was isolated, run 'rulemaker incident show' on"
              + " another member for what happened meanwhile.");
    }
    session.output.show(incident, () -> print(session, incident), () -> xml(incident));
  }

  @Command(
      name = "export",
      description =
          "Write an incident as a scenario for 'rulemaker replay'. The directory also contains the"
              + " configuration and the policies. Values that affect no decision are replaced with pseudonyms.")
  static void export(
      @Mixin LiveSession session,
      @Parameters(
              arity = "0..1",
              paramLabel = "INCIDENT",
              description = "Incident ID (default: the first that 'incident list' shows).")
          String id,
      @Option(
              names = {"-o", "--out"},
              paramLabel = "DIRECTORY",
              description = "Directory to write (default: incident-ID).")
          Path out,
      @Option(
              names = "--keep-values",
              description =
                  "Keep values, descriptions and comments. Only recognized secrets are redacted.")
          boolean keepValues) {
    session.output.rejectXml();
    Incident incident = find(session, id);
    String found = incident.id();
    Path directory = out == null ? Path.of("incident-" + found.replace(":", "")) : out;
    NewFiles.write(
        session.output,
        directory,
        session.admin().history().export(found, keepValues).files(),
        Access.PRIVATE);
    session.output.progress("Exported incident " + found + ": " + incident.summary());
    session.output.progress("Replay it with: " + Program.NAME + " replay " + directory);
  }

  private static Incident find(LiveSession session, String id) {
    Incidents reply = session.admin().history().incidents(id);
    warnIfIncomplete(session, reply);
    return reply.incidents().stream()
        .findFirst()
        .orElseThrow(() -> NOT_FOUND.exception(noIncidents(reply)));
  }

  /** Warns about unreadable reports, and if this member may have missed the latest incident. */
  private static void warnIfIncomplete(LiveSession session, Incidents reply) {
    reply.warnings().forEach(session.output.console::warn);
    boolean upToDate = reply.incidents().stream().anyMatch(each -> each.toMs() >= reply.sinceMs());
    if (!upToDate && !reply.incidents().isEmpty()) {
      session.output.console.error(
          "This member was down until "
              + Instant.ofEpochSecond(reply.sinceMs() / 1000)
              + ". Run 'rulemaker incident show' on another member for newer incidents.");
    }
  }

  private static String noIncidents(Incidents reply) {
    return reply.sinceMs() == 0
        ? "No incidents have been recorded."
        : "No incidents since this member joined at "
            + Instant.ofEpochSecond(reply.sinceMs() / 1000)
            + ". Other members may have earlier ones.";
  }

  private static String describeState(Incident incident) {
    if (incident.ongoing()) {
      return incident.describeOngoingOutages();
    }
    String outcome = incident.continued() ? Incident.CONTINUED : "resolved";
    return outcome + " after " + seconds(incident.toMs() - incident.fromMs());
  }

  private static void print(LiveSession session, Incident incident) {
    session.line(incident.id() + "  " + incident.summary() + "; " + describeState(incident));
    incident.failures().stream()
        .filter(failure -> !failure.equals(incident.summary()))
        .forEach(failure -> session.line("  then: " + failure));
    incident.outages().forEach(each -> session.line("  outage: " + each.describe()));
    incident.unknown().forEach(each -> session.line("  state unknown: " + each.describe()));
    for (var decision : incident.decisions()) {
      String delay = seconds(decision.atMs() - incident.fromMs());
      session.line("  decision after " + delay + " (" + decision.text() + "):");
      decision.details().forEach(line -> session.line("    " + line));
      decision.causes().stream()
          .filter(
              cause ->
                  !cause.down()
                      || incident.outages().stream()
                          .anyMatch(each -> each.service().equals(cause.subject())))
          .map(cause -> "    cause for " + cause.sentence())
          .distinct()
          .forEach(session::line);
    }
    if (!incident.longestStep().isEmpty()) {
      session.line("  longest step: " + incident.longestStep());
    }
    if (incident.remedy() != null) {
      session.line("  to reduce the impact: rulemaker " + incident.remedy());
    }
  }

  private static Element xml(Incident incident) {
    Element xml =
        new Element("incident")
            .set("id", incident.id())
            .set("summary", incident.summary())
            .set("duration-ms", Long.toString(incident.toMs() - incident.fromMs()))
            .set("over", Boolean.toString(!incident.ongoing()))
            .set("remedy", incident.remedy());
    incident.outages().forEach(each -> xml.add(xml("outage", each)));
    incident.unknown().forEach(each -> xml.add(xml("unknown", each)));
    return xml;
  }

  private static Element xml(String name, Incident.Interruption interruption) {
    return new Element(name)
        .set("service", interruption.service())
        .set("from", interruption.from())
        .set("to", interruption.to())
        .set("confirmed-ms", Long.toString(interruption.confirmedMs()))
        .set("noticed-ms", Long.toString(interruption.noticedMs()))
        .set("end-ms", Long.toString(interruption.endMs()));
  }
}
