package io.rulemaker.cib.value;

import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An ISO 8601 duration, such as {@code P1Y2M} or {@code PT-90S}. Weeks count as seven days. */
public record IsoDuration(long years, long months, long days, long seconds) {
  private static final Pattern PART = Pattern.compile("(-?\\d++)([YMWDHS])|T");

  /** The units, with {@code m} for minutes. */
  private static final String UNITS = "YMWDHmS";

  /** The limit that keeps {@link #toMillis} and {@link #after} from overflowing. */
  private static final long MAX_YEARS = 10_000_000;

  /**
   * Parses a duration whose parts are in any order, or returns empty if it is invalid (CF-7). Hours
   * and seconds need no preceding {@code T}, because values such as {@code P30S} occur in real
   * configurations. Each amount is clamped to the range of an int.
   */
  public static Optional<IsoDuration> parse(String text) {
    if (!text.startsWith("P") || text.matches("PT?")) {
      return Optional.empty();
    }
    long[] n = new long[UNITS.length()];
    boolean time = false;
    Matcher part = PART.matcher(text);
    for (int at = 1; at < text.length(); at = part.end()) {
      if (!part.region(at, text.length()).lookingAt() || (time && part.group(1) == null)) {
        return Optional.empty();
      }
      if (part.group(1) == null) {
        time = true;
      } else {
        int unit = UNITS.indexOf(time ? part.group(2).replace('M', 'm') : part.group(2));
        n[unit] = Integers.limit(n[unit] + Integers.parse(part.group(1), 0));
      }
    }
    long years = Math.max(-MAX_YEARS, Math.min(MAX_YEARS, n[0]));
    return Optional.of(
        new IsoDuration(years, n[1], 7 * n[2] + n[3], 3600 * n[4] + 60 * n[5] + n[6]));
  }

  /** Returns the length in ms, with 365 days per year and 30 days per month. */
  public long toMillis() {
    return 1000 * (86_400 * (365 * years + 30 * months + days) + seconds);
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
}
