package io.rulemaker.tools.common;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.LocalTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats epoch seconds in the caller's time zone. */
public record Times(ZoneId zone) {
  private static final DateTimeFormatter CALENDAR =
      DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.US);
  private static final DateTimeFormatter ISO = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

  /** Uses the zone that {@code TZ} names, or else that of this machine. */
  public static Times of(CallingProcess process) {
    return new Times(
        process.variable("TZ").flatMap(LocalTime::parse).orElseGet(ZoneId::systemDefault));
  }

  /** Formats a time such as {@code Mon Jan 12 08:00:00 2026}. */
  public String calendar(long seconds) {
    return CALENDAR.format(Instant.ofEpochSecond(seconds).atZone(zone));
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
