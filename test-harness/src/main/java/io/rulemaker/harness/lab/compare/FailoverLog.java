package io.rulemaker.harness.lab.compare;

import io.rulemaker.harness.lab.Lab;
import io.rulemaker.harness.lab.LabException;
import io.rulemaker.harness.lab.LabIo;
import io.rulemaker.harness.lab.cluster.ActionLog.Call;
import io.rulemaker.harness.lab.cluster.WebMonitor.Outage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The log lines and agent calls of several hosts during an outage, in order of time. All hosts of a
 * lab share one clock, so their time stamps are comparable.
 */
record FailoverLog(List<Line> lines) {
  private static final Pattern TIME = Pattern.compile("(\\d\\d:\\d\\d:\\d\\d\\.\\d{3}) +(.*)");
  private static final long DAY_MS = Duration.ofDays(1).toMillis();

  /** A line, with its time in ms since the start of the outage. */
  record Line(long atMs, String host, String text) {
    /** Parses a log line; empty if it has no time of day with milliseconds. */
    static Optional<Line> parse(String host, String line, LocalTime start) {
      Matcher matcher = TIME.matcher(line);
      if (!matcher.find()) {
        return Optional.empty();
      }
      long ms = Duration.between(start, LocalTime.parse(matcher.group(1))).toMillis();
      return Optional.of(new Line(Math.floorMod(ms, DAY_MS), host, matcher.group(2)));
    }

    @Override
    public String toString() {
      return "%6d ms %s %s".formatted(atMs, host, text);
    }
  }

  FailoverLog {
    lines = lines.stream().sorted(Comparator.comparingLong(Line::atMs)).toList();
  }

  static FailoverLog read(Lab lab, List<String> hosts, List<String> files, Outage outage)
      throws LabException {
    LocalTime start =
        LocalTime.ofInstant(Instant.ofEpochMilli(outage.from()), ZoneId.systemDefault());
    List<Line> lines = new ArrayList<>();
    for (String host : hosts) {
      for (String name : files) {
        Path file = lab.file(host, name);
        LabIo.get("read " + file, () -> Files.readAllLines(file, StandardCharsets.ISO_8859_1))
            .forEach(line -> Line.parse(host, line, start).ifPresent(lines::add));
      }
      for (String line : lab.faults().agentCalls(host)) {
        Call call = Call.read(host, line);
        String text = "agent call: " + call.resource() + " " + call.task();
        lines.add(new Line(call.atUs() / 1000 - outage.from(), host, text));
      }
    }
    lines.removeIf(line -> line.atMs() < 0 || line.atMs() > outage.milliseconds());
    return new FailoverLog(lines);
  }

  /**
   * Returns the time of the first line that contains a match and is not older than the given time.
   */
  Optional<Long> first(String regex, long notBeforeMs) {
    Pattern pattern = Pattern.compile(regex);
    return lines.stream()
        .filter(line -> line.atMs() >= notBeforeMs && pattern.matcher(line.text()).find())
        .map(Line::atMs)
        .findFirst();
  }
}
