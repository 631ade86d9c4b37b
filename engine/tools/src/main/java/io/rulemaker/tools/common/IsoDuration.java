package io.rulemaker.tools.common;

import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** An ISO 8601 duration, such as {@code P1Y2M} or {@code PT-90S}. Weeks count as seven days. */
public record IsoDuration(long years, long months, long days, long seconds) {
  private static final Pattern SYNTAX =
      Pattern.compile(
          "P(?=.*\\d)(?:#Y)?(?:#M)?(?:#W)?(?:#D)?T?(?:#H)?(?:#M)?(?:#S)?"
              .replace("#", "(-?\\d{1,8})"));

  public static Optional<IsoDuration> parse(String text) {
    Matcher parts = SYNTAX.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long[] n =
        IntStream.rangeClosed(1, parts.groupCount())
            .mapToLong(i -> parts.group(i) == null ? 0 : Long.parseLong(parts.group(i)))
            .toArray();
    return Optional.of(
        new IsoDuration(n[0], n[1], 7 * n[2] + n[3], 3600 * n[4] + 60 * n[5] + n[6]));
  }

  public ZonedDateTime after(ZonedDateTime start) {
    // Like Pacemaker, keep the day of the year when adding years.
    ZonedDateTime inYear =
        start.withDayOfYear(1).plusYears(years).plusDays(start.getDayOfYear() - 1L);
    return inYear.plusMonths(months).plusDays(days).plusSeconds(seconds);
  }

  public ZonedDateTime before(ZonedDateTime end) {
    return new IsoDuration(-years, -months, -days, -seconds).after(end);
  }

  /** Returns the duration in words, with the spacing of Pacemaker's {@code iso8601}. */
  public String describe() {
    String text =
        part("%4d", years, "year") + part("%2d", months, "month") + part("%2d", days, "day");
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
