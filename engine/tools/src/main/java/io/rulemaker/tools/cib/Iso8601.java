package io.rulemaker.tools.cib;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.report.XmlNode;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.cib.value.IsoDuration;
import io.rulemaker.tools.common.ExitStatus;
import io.rulemaker.tools.common.OutputOptions;
import io.rulemaker.tools.common.Tool;
import io.rulemaker.tools.common.ToolException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code iso8601}: parses and prints dates, durations and periods. */
public final class Iso8601 extends Tool {
  @Mixin final OutputOptions outputOptions = new OutputOptions();

  private static final Pattern OFFSET =
      Pattern.compile("[ T]\\d[\\d:]* ?(Z|[-+](?:0\\d|1[0-7])(?::?[0-5]\\d)?)$");
  private static final long SECONDS_FROM_YEAR_ONE_TO_1970 = 62_135_596_800L;

  @Option(
      names = {"-n", "--now"},
      description = "Print the current time.")
  private boolean now;

  @Option(
      names = {"-d", "--date"},
      paramLabel = "DATE",
      description = "Parse and print this ISO 8601 date.")
  private String date;

  @Option(
      names = {"-p", "--period"},
      paramLabel = "START/END",
      description = "Parse and print this ISO 8601 period. Either START or END may be a duration.")
  private String period;

  @Option(
      names = {"-D", "--duration"},
      paramLabel = "DURATION",
      description =
          "Parse and print this ISO 8601 duration. If a date is given, also add the"
              + " duration to it.")
  private String duration;

  @Option(
      names = {"-E", "--expected"},
      paramLabel = "TEXT",
      description = "Fail unless the resulting date matches this text exactly.")
  private String expected;

  @Option(
      names = {"-s", "--seconds"},
      description = "Print dates as seconds since the year 1.")
  private boolean seconds;

  @Option(
      names = {"-S", "--epoch"},
      description = "Print dates as seconds since 1970.")
  private boolean epoch;

  @Option(
      names = {"-L", "--local"},
      description = "Keep the UTC offset of each date instead of converting to UTC.")
  private boolean local;

  @Option(
      names = {"-O", "--ordinal"},
      description = "Print dates as year and day of the year.")
  private boolean ordinal;

  @Option(
      names = {"-W", "--week"},
      description = "Print dates as year, week and day of the week.")
  private boolean week;

  @Option(
      names = {"-V", "--verbose"},
      description = "Accepted for compatibility; there is no debug output.")
  private boolean[] verbose;

  @Override
  protected ExitStatus run() {
    call.process().requireOwnProcess(); // for the caller's time zone
    if (call.arguments().isEmpty()) {
      throw ExitStatus.USAGE.exception("Specify a command; see 'iso8601 --help'.");
    }
    ZonedDateTime time = now ? ZonedDateTime.now(ZoneId.systemDefault()).withNano(0) : null;
    if (date != null && !now) {
      time = parse(date).orElseThrow(() -> invalid("date/time", date));
    }
    if (time != null) {
      print(now ? "Current date/time" : "Date", "date", format(time));
    }
    if (duration != null) {
      IsoDuration length =
          IsoDuration.parse(duration).orElseThrow(() -> invalid("duration", duration));
      print("Duration", "duration", describe(length));
      time = time == null ? null : length.after(time);
    }
    if (period != null) {
      List<String> ends = periodEnds().orElseThrow(() -> invalid("interval", period));
      output.line("Period: " + String.join(" to ", ends));
      XmlNode element = output.xml().add("period");
      element.add("start").text(ends.get(0));
      element.add("end").text(ends.get(1));
    }
    if (time != null && duration != null) {
      print("Duration ends at", "duration_ends", format(time));
    }
    return time == null || expected == null || expected.equals(format(time))
        ? ExitStatus.OK
        : ExitStatus.ERROR;
  }

  private void print(String label, String tag, String value) {
    output.line("%s: %s", label, value);
    output.xml().add(tag).text(value);
  }

  private Optional<List<String>> periodEnds() {
    String[] ends = period.split("/", -1);
    if (ends.length != 2) {
      return Optional.empty();
    }
    Optional<ZonedDateTime> start =
        parse(ends[0])
            .or(
                () ->
                    parse(ends[1])
                        .flatMap(
                            end -> IsoDuration.parse(ends[0]).map(length -> length.before(end))));
    return start.flatMap(
        from ->
            parse(ends[1])
                .or(() -> IsoDuration.parse(ends[1]).map(length -> length.after(from)))
                .map(to -> List.of(format(from), format(to))));
  }

  private Optional<ZonedDateTime> parse(String text) {
    Matcher offset = OFFSET.matcher(text);
    ZoneId zone = offset.find() ? ZoneOffset.of(offset.group(1)) : ZoneId.systemDefault();
    return Dates.parse(text, Cibs.nowSeconds(), ZoneId.systemDefault()).stream()
        .mapToObj(time -> Instant.ofEpochSecond(time).atZone(zone))
        .findFirst();
  }

  private String format(ZonedDateTime time) {
    if (seconds || epoch) {
      return Long.toString(time.toEpochSecond() + (seconds ? SECONDS_FROM_YEAR_ONE_TO_1970 : 0));
    }
    ZonedDateTime shown = local ? time : time.withZoneSameInstant(ZoneOffset.UTC);
    DateTimeFormatter day =
        week
            ? DateTimeFormatter.ISO_WEEK_DATE
            : ordinal ? DateTimeFormatter.ISO_ORDINAL_DATE : DateTimeFormatter.ISO_DATE;
    String zone = shown.getOffset().getId();
    return "%s %tT%s"
        .formatted(day.format(shown.toLocalDate()), shown, zone.equals("Z") ? zone : " " + zone);
  }

  private static ToolException invalid(String kind, String text) {
    return ExitStatus.INVALID_PARAM.exception("Invalid %s specified: %s", kind, text);
  }

  /** Returns a duration in words, with Pacemaker's spacing. */
  private static String describe(IsoDuration length) {
    long seconds = length.seconds();
    String text =
        part("%4d", length.years(), "year")
            + part("%2d", length.months(), "month")
            + part("%2d", length.days(), "day");
    if (seconds == 0) {
      return text.isEmpty() ? "0 seconds" : text;
    }
    long total = Math.abs(seconds);
    String units =
        part("%d", total / 3600, "hour")
            + part("%d", total / 60 % 60, "minute")
            + part("%d", total % 60, "second");
    return text
        + part("%d", seconds, "second").strip()
        + (total < 60 ? "" : " (" + units.strip() + ")");
  }

  private static String part(String format, long amount, String unit) {
    return amount == 0 ? "" : format.formatted(amount) + " " + unit + (amount == 1 ? " " : "s ");
  }
}
