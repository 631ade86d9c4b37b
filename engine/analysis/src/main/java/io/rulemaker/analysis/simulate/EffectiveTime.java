package io.rulemaker.analysis.simulate;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.cib.value.Integers;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.OptionalLong;

/**
 * The time that a simulation treats as the current time, and where that time came from (SO-1 step
 * 2).
 *
 * @param given the time as entered by the user; null if none was given
 */
public record EffectiveTime(long epochSeconds, Source source, String given) {

  public enum Source {
    GIVEN,
    RECORDED,
    CLOCK
  }

  /**
   * Returns the effective time for a CIB. In order of precedence, this is the given time, the
   * recorded execution date or the wall clock time.
   *
   * @param given an ISO 8601 time, in UTC unless it has an offset, or null; the wall clock is used
   *     if it cannot be parsed (SO-38)
   * @param clockSeconds the wall clock time in epoch seconds
   */
  static EffectiveTime of(Element cib, String given, long clockSeconds) {
    if (given != null) {
      String wholeSeconds = given.replaceFirst("\\.\\d+", "");
      long seconds = Dates.parse(wholeSeconds, clockSeconds, ZoneOffset.UTC).orElse(clockSeconds);
      return new EffectiveTime(seconds, Source.GIVEN, given);
    }
    OptionalLong recorded = Integers.parse(cib.get("execution-date"));
    return recorded.isPresent()
        ? new EffectiveTime(recorded.getAsLong(), Source.RECORDED, null)
        : new EffectiveTime(clockSeconds, Source.CLOCK, null);
  }

  /** Returns the message that announces the effective time, or null if the wall clock is used. */
  public String line() {
    return switch (source) {
      case GIVEN -> "Setting effective cluster time: " + given;
      case RECORDED ->
          "Using the original execution date of: "
              + Dates.formatUtc(Instant.ofEpochSecond(epochSeconds));
      case CLOCK -> null;
    };
  }
}
