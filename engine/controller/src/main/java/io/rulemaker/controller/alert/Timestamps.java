package io.rulemaker.controller.alert;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats times with the {@code date(1)} directives used by the {@code timestamp-format} of alerts
 * (L-36), such as {@code %H:%M:%S}, or {@code %06N} for six fractional digits of the second.
 */
public final class Timestamps {
  public static final String DEFAULT = "%H:%M:%S.%06N";

  private static final Pattern DIRECTIVE = Pattern.compile("%(?:0?(\\d))?([A-Za-z%])");
  private static final int NANO_DIGITS = 9;

  /** Maps directives to {@code DateTimeFormatter} patterns. */
  private static final Map<String, String> PATTERNS =
      Map.ofEntries(
          Map.entry("Y", "yyyy"),
          Map.entry("y", "yy"),
          Map.entry("m", "MM"),
          Map.entry("d", "dd"),
          Map.entry("e", "ppd"),
          Map.entry("j", "DDD"),
          Map.entry("H", "HH"),
          Map.entry("I", "hh"),
          Map.entry("M", "mm"),
          Map.entry("S", "ss"),
          Map.entry("p", "a"),
          Map.entry("a", "EEE"),
          Map.entry("A", "EEEE"),
          Map.entry("b", "MMM"),
          Map.entry("h", "MMM"),
          Map.entry("B", "MMMM"),
          Map.entry("z", "xx"),
          Map.entry("Z", "zzz"),
          Map.entry("F", "yyyy-MM-dd"),
          Map.entry("T", "HH:mm:ss"),
          Map.entry("R", "HH:mm"),
          Map.entry("D", "MM/dd/yy"),
          Map.entry("c", "EEE MMM ppd HH:mm:ss yyyy"));

  private Timestamps() {}

  /** Formats a time. Text that is not a known directive is copied unchanged. */
  public static String format(String format, ZonedDateTime time) {
    return DIRECTIVE
        .matcher(format)
        .replaceAll(match -> Matcher.quoteReplacement(directive(match, time)));
  }

  private static String directive(MatchResult matcher, ZonedDateTime time) {
    String letter = matcher.group(2);
    return switch (letter) {
      case "N" -> {
        int digits = matcher.group(1) == null ? NANO_DIGITS : Integer.parseInt(matcher.group(1));
        String nanos = "%09d".formatted(time.getNano());
        yield nanos.substring(0, Math.max(1, digits));
      }
      case "s" -> Long.toString(time.toEpochSecond());
      case "n" -> "\n";
      case "t" -> "\t";
      case "%" -> "%";
      default -> {
        String pattern = PATTERNS.get(letter);
        yield pattern == null
            ? matcher.group()
            : DateTimeFormatter.ofPattern(pattern, Locale.ROOT).format(time);
      }
    };
  }
}
