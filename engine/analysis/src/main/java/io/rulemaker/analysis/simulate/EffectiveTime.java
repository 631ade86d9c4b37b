package io.rulemaker.analysis.simulate;

import io.rulemaker.cib.Element;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * The time that a run uses as the current time, and its source (SO-1 step 2).
 *
 * @param epochSeconds the effective time
 * @param source the source of the time
 * @param given the time as entered by the user; null if none was given
 */
public record EffectiveTime(long epochSeconds, Source source, String given) {
  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The source of the effective time. */
  public enum Source {
    GIVEN,
    RECORDED,
    CLOCK
  }

  /**
   * Returns the effective time for a CIB: the given time, else the recorded execution date, else
   * the wall clock.
   *
   * @param given the time entered by the user, or null; the wall clock is used if it cannot be
   *     parsed
   * @param clockSeconds the wall clock time in epoch seconds
   */
  static EffectiveTime of(Element cib, String given, long clockSeconds) {
    if (given != null) {
      Long seconds = TimeParser.parse(given);
      return new EffectiveTime(seconds == null ? clockSeconds : seconds, Source.GIVEN, given);
    }
    String recorded = cib.get("execution-date");
    if (recorded != null) {
      try {
        return new EffectiveTime(Long.parseLong(recorded.trim()), Source.RECORDED, null);
      } catch (NumberFormatException e) {
        return new EffectiveTime(
            clockSeconds, Source.CLOCK, null); // same as if no time were recorded
      }
    }
    return new EffectiveTime(clockSeconds, Source.CLOCK, null);
  }

  /** Returns the message that announces the effective time, or null if the wall clock is used. */
  public String line() {
    return switch (source) {
      case GIVEN -> "Setting effective cluster time: " + given;
      case RECORDED ->
          "Using the original execution date of: "
              + UTC.format(Instant.ofEpochSecond(epochSeconds));
      case CLOCK -> null;
    };
  }
}
