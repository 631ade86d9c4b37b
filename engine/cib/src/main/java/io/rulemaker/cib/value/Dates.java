package io.rulemaker.cib.value;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats dates and times in the CIB (CF-9). */
public final class Dates {
  private static final String DATE =
      "epoch|(?<y>\\d{4})(?:-(?<mo>\\d\\d)-(?<d>\\d\\d)|(?<mo2>\\d\\d)(?<d2>\\d\\d)|-(?<yd>\\d{3})"
          + "|-W(?<w>\\d\\d)-(?<wd>\\d))";
  private static final String TIME =
      "(?<h>\\d\\d)(?::(?<mi>\\d\\d)(?::(?<s>\\d\\d))?|(?<mi2>\\d\\d)(?<s2>\\d\\d)?)?";
  private static final String OFFSET = " *(?:(?<z>Z)|(?<sg>[+-])(?<oh>\\d\\d)(?::?(?<om>\\d\\d))?)";
  private static final Pattern DATE_TIME =
      Pattern.compile("(?<date>" + DATE + ")(?:[ T] *" + TIME + "(?:" + OFFSET + ")?)?");
  private static final Pattern TIME_ONLY =
      Pattern.compile("(?:T|(?=\\d\\d:))" + TIME + "(?:" + OFFSET + ")?");

  private static final DateTimeFormatter UTC_FORMAT =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Dates() {}

  /** Formats a time in UTC as {@code YYYY-MM-DD hh:mm:ssZ}. */
  public static String formatUtc(Instant time) {
    return UTC_FORMAT.format(time);
  }

  /** Like {@link #parseZoned}, but returns epoch seconds. A date without a time begins in UTC. */
  public static OptionalLong parse(String text, long now, ZoneId zone) {
    return parseZoned(text, now, zone, ZoneOffset.UTC).stream()
        .mapToLong(ZonedDateTime::toEpochSecond)
        .findFirst();
  }

  /**
   * Parses a date, a date and time, or a time of the current day. Returns empty if the text is null
   * or invalid.
   *
   * @param now the current time in epoch seconds, which determines the current day
   * @param zone the time zone for times without an offset
   * @param dateZone the time zone in which a date without a time begins
   */
  public static Optional<ZonedDateTime> parseZoned(
      String text, long now, ZoneId zone, ZoneId dateZone) {
    if (text == null) {
      return Optional.empty();
    }
    try {
      String trimmed = text.strip();
      Matcher matcher = DATE_TIME.matcher(trimmed);
      if (matcher.matches()) {
        return Optional.of(
            matcher.group("h") == null
                ? date(matcher).atStartOfDay(dateZone)
                : instant(date(matcher), time(matcher), matcher, zone));
      }
      matcher = TIME_ONLY.matcher(trimmed);
      if (matcher.matches()) {
        LocalDate today = LocalDate.ofInstant(Instant.ofEpochSecond(now), zone);
        return Optional.of(instant(today, time(matcher), matcher, zone));
      }
      return Optional.empty();
    } catch (DateTimeException outOfRange) {
      return Optional.empty();
    }
  }

  /** Returns whether a text, which may be null, is a time without a date. */
  public static boolean isTimeOfDay(String text) {
    return text != null && TIME_ONLY.matcher(text.strip()).matches();
  }

  /** Removes the UTC offset from a date and time. Any other text is returned unchanged. */
  public static String withoutOffset(String text) {
    Matcher matcher = DATE_TIME.matcher(text.strip());
    int offset = matcher.matches() ? Math.max(matcher.start("z"), matcher.start("sg")) : -1;
    return offset < 0 ? text : text.strip().substring(0, offset);
  }

  private static LocalDate date(Matcher matcher) {
    if (matcher.group("date").equals("epoch")) {
      return LocalDate.EPOCH;
    }
    int year = number(matcher, "y");
    if (matcher.group("mo") != null || matcher.group("mo2") != null) {
      return LocalDate.of(year, either(matcher, "mo", "mo2"), either(matcher, "d", "d2"));
    }
    if (matcher.group("yd") != null) {
      return LocalDate.ofYearDay(year, number(matcher, "yd"));
    }
    LocalDate inYear = LocalDate.of(year, 1, 4);
    long week = number(matcher, "w");
    IsoFields.WEEK_OF_WEEK_BASED_YEAR.rangeRefinedBy(inYear).checkValidValue(week, null);
    int weekday = number(matcher, "wd");
    return inYear.with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, week).with(DayOfWeek.of(weekday));
  }

  /** Returns the seconds since midnight; 24:00:00 is the end of the day. */
  private static int time(Matcher matcher) {
    int hour = number(matcher, "h");
    int minute = either(matcher, "mi", "mi2");
    int second = either(matcher, "s", "s2");
    if (hour == 24 && minute == 0 && second == 0) {
      return 24 * 3600;
    }
    return LocalTime.of(hour, minute, second).toSecondOfDay();
  }

  private static ZonedDateTime instant(
      LocalDate date, int secondOfDay, Matcher matcher, ZoneId zone) {
    LocalDateTime local = date.atStartOfDay().plusSeconds(secondOfDay);
    if (matcher.group("z") != null) {
      return local.atZone(ZoneOffset.UTC);
    }
    if (matcher.group("sg") == null) {
      return local.atZone(zone);
    }
    int minutes = matcher.group("om") == null ? 0 : number(matcher, "om");
    int hours = number(matcher, "oh");
    int sign = matcher.group("sg").equals("-") ? -1 : 1;
    ZoneOffset offset = ZoneOffset.ofHoursMinutes(sign * hours, sign * minutes);
    return local.atZone(offset);
  }

  private static int either(Matcher matcher, String group, String other) {
    String which = matcher.group(group) != null ? group : other;
    return matcher.group(which) == null ? 0 : number(matcher, which);
  }

  private static int number(Matcher matcher, String group) {
    return Integer.parseInt(matcher.group(group));
  }
}
