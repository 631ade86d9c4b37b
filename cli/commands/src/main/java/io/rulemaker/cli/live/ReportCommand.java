package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.common.AdminException;
import io.rulemaker.admin.common.Cibs;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.common.TemporaryDirectory;
import io.rulemaker.common.command.ExitCodes;
import io.rulemaker.membership.Reply;
import io.rulemaker.node.archive.ArchiveWriter;
import io.rulemaker.scheduler.model.Node;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Collects diagnostic data for a time range from all hosts into one archive. */
@Command(
    name = "report",
    description = {
      "Collect diagnostic data from all hosts into one archive. Includes logs, scheduler inputs,"
          + " agent output and host state. Passwords, keys and private agent parameters are"
          + " redacted.",
      "TIME is a duration ago (2h), a time (14:30), a date (2026-11-21), or a date and time"
          + " ('2026-11-21 14:30')."
    },
    exitCodeList = {
      "0:the archive includes all online hosts",
      "1:the archive was written, but a host did not respond",
      LiveExitCodes.USAGE,
      "74:the archive cannot be written",
      LiveExitCodes.EXISTS,
      LiveExitCodes.DENIED,
      LiveExitCodes.NOT_CONNECTED
    })
public final class ReportCommand implements Callable<Integer> {
  private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

  @Mixin private LiveSession session;

  @Option(
      names = {"-f", "--from"},
      paramLabel = "TIME",
      defaultValue = "1h",
      description = "Start of the time range (default: one hour ago).")
  private String from;

  @Option(
      names = {"-t", "--to"},
      paramLabel = "TIME",
      defaultValue = "0s",
      description = "End of the time range (default: now).")
  private String to;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "Archive to write (default: rulemaker-report-TIME.tar.gz).")
  private Path file;

  private record Summary(String file, List<String> hosts, List<String> missing) {}

  @Override
  public Integer call() {
    session.output.rejectXml();
    LocalDateTime now = LocalDateTime.now(ZoneId.systemDefault());
    long fromMs = time(from, now);
    long toMs = time(to, now);
    if (fromMs >= toMs) {
      throw INVALID_ARGUMENT.exception(
          "Invalid time range: --from '%s' must be before --to '%s'.", from, to);
    }
    String name = "rulemaker-report-" + STAMP.format(now);
    Path archive = file == null ? Path.of(name + ".tar.gz") : file;
    List<String> missing = new ArrayList<>();
    List<String> hosts = hosts();
    try (ArchiveWriter out = new ArchiveWriter(archive);
        TemporaryDirectory downloads = new TemporaryDirectory()) {
      Path part = downloads.file("host.tar.gz");
      for (String host : hosts) {
        String problem = fetch(host, fromMs, toMs, part);
        if (problem == null) {
          out.addAll(name + "/" + host, part);
        } else {
          missing.add(host);
          out.add(name + "/" + host + "/missing.txt", problem + "\n");
          session.output.console.warn(host + " is missing from the report: " + problem);
        }
      }
      out.complete();
    } catch (IOException e) {
      throw AdminException.cannotWrite(archive, e);
    }
    session.output.show(new Summary(archive.toString(), hosts, missing), "Wrote " + archive);
    return missing.isEmpty() ? ExitCodes.OK : ExitCodes.PROBLEM_FOUND;
  }

  /** Returns the names of this host, the connected members and all other online nodes. */
  private List<String> hosts() {
    Reply.State state = session.admin().state();
    Stream<Node> online = Cibs.observe(state.cib()).nodes.stream().filter(Node::online);
    return Stream.of(state.members().stream(), Stream.of(state.node()), online.map(n -> n.name))
        .flatMap(names -> names)
        .distinct()
        .toList();
  }

  /** Fetches a host's archive; returns null on success, or the reason for the failure. */
  private String fetch(String host, long fromMs, long toMs, Path part) throws IOException {
    try (OutputStream out = Files.newOutputStream(part)) {
      return session.admin().history().diagnostics(host, fromMs, toMs, out).orElse(null);
    }
  }

  /** Parses a relative or absolute time to milliseconds since the Unix epoch. */
  static long time(String text, LocalDateTime now) {
    try {
      return localTime(text, now).atZone(ZoneId.systemDefault()).toInstant().toEpochMilli();
    } catch (DateTimeException e) {
      throw INVALID_ARGUMENT.exception(
          e, "Invalid time '%s': expected a value such as 2h, 14:30 or '2026-11-21 14:30'.", text);
    }
  }

  private static LocalDateTime localTime(String text, LocalDateTime now) {
    if (text.matches("\\d+(ms|s|m|min|h|d)?")) {
      return now.minusNanos(
          Durations.intervalMs(text.replaceFirst("^(\\d+)d$", "P$1D")) * 1_000_000);
    } else if (text.matches("\\d{1,2}:\\d.*")) {
      return now.with(LocalTime.parse(text.length() < 5 ? "0" + text : text));
    } else if (text.matches("\\d{4}-\\d{2}-\\d{2}")) {
      return LocalDate.parse(text).atStartOfDay();
    }
    return LocalDateTime.parse(text.replace(' ', 'T'));
  }
}
