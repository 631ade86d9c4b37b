package io.rulemaker.cib.value;

import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses durations in the CIB into milliseconds. An <em>interval</em> may be an ISO 8601 duration
 * or a number with a unit; a <em>timeout</em> or start delay must be a number with an optional unit
 * (CF-7).
 */
public final class Durations {
  /** The maximum interval in ms: the largest unsigned 32-bit value. */
  public static final long MAX_INTERVAL_MS = 4_294_967_295L;

  private static final long SECOND_MS = 1000;
  private static final long MINUTE_MS = 60 * SECOND_MS;
  private static final long HOUR_MS = 60 * MINUTE_MS;

  private static final Pattern DECIMAL = Pattern.compile("\\s*\\d+(\\.\\d+)(\\D*)");

  private Durations() {}

  /** Parses an interval into ms. Returns empty if it is missing, invalid or negative. */
  public static OptionalLong interval(String text) {
    OptionalLong ms = text != null && text.startsWith("P") ? parseIsoDuration(text) : timeout(text);
    if (ms.isEmpty() || ms.getAsLong() < 0) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(Math.min(ms.getAsLong(), MAX_INTERVAL_MS));
  }

  /**
   * Like {@link #interval}, but {@code 1.5s} is 1500 ms. For values that Pacemaker does not read,
   * and so does not truncate.
   */
  public static OptionalLong exactInterval(String text) {
    OptionalLong ms = interval(text);
    Matcher decimal = DECIMAL.matcher(String.valueOf(text));
    if (ms.isEmpty() || !decimal.matches()) {
      return ms;
    }
    double fractionMs = Double.parseDouble(decimal.group(1)) * intervalMs("1" + decimal.group(2));
    return OptionalLong.of(Math.min(ms.getAsLong() + Math.round(fractionMs), MAX_INTERVAL_MS));
  }

  /** Parses an interval into ms. Returns 0 if it is missing, invalid or negative. */
  public static long intervalMs(String text) {
    return interval(text).orElse(0);
  }

  /**
   * Parses a number with a unit into ms, or returns empty if it is missing or invalid. Decimals are
   * truncated. The unit is matched by prefix ({@code s} or none, {@code ms}, {@code us}, {@code m},
   * {@code h}), so {@code 5month} is 5 minutes.
   */
  public static OptionalLong timeout(String text) {
    OptionalLong number = Integers.parse(text);
    if (number.isEmpty()) {
      return OptionalLong.empty();
    }
    long value = number.getAsLong();
    String unit = unit(text);
    if (unit.isEmpty() || unit.startsWith("s")) {
      return OptionalLong.of(saturatedMultiply(value, SECOND_MS));
    }
    if (unit.startsWith("ms")) {
      return number;
    }
    if (unit.startsWith("us")) {
      return OptionalLong.of(value / 1000);
    }
    if (unit.startsWith("m")) {
      return OptionalLong.of(saturatedMultiply(value, MINUTE_MS));
    }
    return unit.startsWith("h")
        ? OptionalLong.of(saturatedMultiply(value, HOUR_MS))
        : OptionalLong.empty();
  }

  /**
   * Converts milliseconds to the nearest second. Any positive value becomes at least 1 s (CF-8).
   */
  public static long toSeconds(long ms) {
    if (ms > 0 && ms < 1000) {
      return 1;
    }
    return Math.floorDiv(ms + 500, 1000);
  }

  /** Returns the text after the number and its decimals, in lower case. */
  private static String unit(String text) {
    int at = Integers.skipBlanks(text, 0);
    if (text.charAt(at) == '-' || text.charAt(at) == '+') {
      at++;
    }
    at = Integers.endOfDigits(text, at);
    if (at < text.length() && text.charAt(at) == '.') {
      at = Integers.endOfDigits(text, at + 1);
    }
    return text.substring(at).strip().toLowerCase(Locale.ROOT);
  }

  private static OptionalLong parseIsoDuration(String text) {
    return IsoDuration.parse(text).filter(length -> !text.contains("-")).stream()
        .mapToLong(IsoDuration::toMillis)
        .findFirst();
  }

  private static long saturatedMultiply(long value, long unitMs) {
    try {
      return Math.multiplyExact(value, unitMs);
    } catch (ArithmeticException overflow) {
      return value < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
  }
}
