package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats epoch seconds in a time zone.
 *
 * @param isoOnly whether {@link #calendar(long)} also uses the format of {@link #iso}
 */
public record Times(ZoneId zone, boolean isoOnly) {
  /** The format of the native commands. */
  public static final Times UTC = new Times(ZoneOffset.UTC, true);

  private static final DateTimeFormatter CALENDAR =
      DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.US);
  private static final DateTimeFormatter ISO = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

  /** Formats a time such as {@code Mon Jan 12 08:00:00 2026}. */
  public String calendar(long seconds) {
    return isoOnly ? iso(seconds) : CALENDAR.format(Instant.ofEpochSecond(seconds).atZone(zone));
  }

  /** Formats an ISO 8601 instant like {@link #calendar(long)}. Other text is returned unchanged. */
  public String calendar(String timestamp) {
    try {
      return calendar(Instant.parse(timestamp).getEpochSecond());
    } catch (DateTimeException e) {
      return timestamp;
    }
  }

  /** Formats a time such as {@code 2026-01-12 08:00:00 +01:00}. */
  public String iso(long seconds) {
    ZonedDateTime time = Instant.ofEpochSecond(seconds).atZone(zone);
    String offset = time.getOffset().getId();
    return ISO.format(time) + (offset.equals("Z") ? "" : " ") + offset;
  }

  /** Reads a time from an attribute; 0 if it is missing or invalid. */
  public static long read(Element element, String attribute) {
    long seconds = Integers.parse(element.get(attribute)).orElse(0);
    return seconds > 0 && seconds < 1L << 40 ? seconds : 0;
  }
}
