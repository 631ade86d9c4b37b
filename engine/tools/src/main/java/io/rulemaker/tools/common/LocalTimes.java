package io.rulemaker.tools.common;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats times, given in seconds since the Unix epoch, in the time zone of this machine. */
public final class LocalTimes {
  private LocalTimes() {}

  /** Returns a time such as {@code Mon Jan 12 08:30:00 2026}. */
  public static String calendar(long seconds) {
    return format("EEE MMM ppd HH:mm:ss yyyy", seconds);
  }

  /** Returns a time such as {@code 2026-01-12 08:30:00Z}. */
  public static String numeric(long seconds) {
    return format("yyyy-MM-dd HH:mm:ssXXX", seconds).replaceFirst("[+-]\\d\\d:\\d\\d$", " $0");
  }

  private static String format(String pattern, long seconds) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US)
        .format(Instant.ofEpochSecond(seconds).atZone(ZoneId.systemDefault()));
  }
}
