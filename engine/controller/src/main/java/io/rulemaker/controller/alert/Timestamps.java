package io.rulemaker.controller.alert;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.IsoFields;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Formats times with the {@code date(1)} directives used by the {@code timestamp-format} of alerts
 * (L-36), such as {@code %H:%M:%S}, or {@code %06N} for six fractional digits of the second.
 */
public final class Timestamps {
  public static final String DEFAULT = "%H:%M:%S.%06N";

  /** The groups are the flags, the width and the conversion. */
  private static final Pattern DIRECTIVE =
      Pattern.compile("%([-_0^]*)(\\d{1,2})?[EO]?(:z|[A-Za-z%])");

  private static final int NANO_DIGITS = 9;

  private Timestamps() {}

  /** Formats a time. Text that is not a known directive is copied unchanged. */
  public static String format(String format, ZonedDateTime time) {
    return DIRECTIVE
        .matcher(format)
        .replaceAll(match -> Matcher.quoteReplacement(directive(match, time)));
  }

  private static String directive(MatchResult match, ZonedDateTime time) {
    String text = convert(match.group(3), time);
    if (text == null) {
      return match.group();
    }
    String flags = match.group(1);
    int width = match.group(2) == null ? text.length() : Integer.parseInt(match.group(2));
    if (match.group(3).equals("N")) {
      return text.substring(0, Math.min(width, NANO_DIGITS));
    }
    boolean zeros = flags.contains("0") || (text.matches("\\d+") && !flags.contains("_"));
    text = text.replaceFirst("^[0 ]+(?=\\d+$)", "");
    if (!flags.contains("-")) {
      text = (zeros ? "0" : " ").repeat(Math.max(0, width - text.length())) + text;
    }
    return flags.contains("^") ? text.toUpperCase(Locale.ROOT) : text;
  }

  /** Returns the text of a conversion in the C locale; null if the conversion is unknown. */
  private static @Nullable String convert(String letter, ZonedDateTime time) {
    int weekday = time.getDayOfWeek().getValue();
    return switch (letter) {
      case "c" -> format("%a %b %e %T %Y", time);
      case "x" -> format("%D", time);
      case "X" -> format("%T", time);
      case "e" -> format("%_d", time);
      case "k" -> format("%_H", time);
      case "l" -> format("%_I", time);
      case "p" -> format("%^P", time);
      case "P" -> time.getHour() < 12 ? "am" : "pm";
      case "u" -> Integer.toString(weekday);
      case "w" -> Integer.toString(weekday % 7);
      case "U" -> "%02d".formatted((time.getDayOfYear() + 6 - weekday % 7) / 7);
      case "W" -> "%02d".formatted((time.getDayOfYear() + 7 - weekday) / 7);
      case "V" -> "%02d".formatted(time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
      case "G" -> Integer.toString(time.get(IsoFields.WEEK_BASED_YEAR));
      case "g" -> format("%G", time).substring(2);
      case ":z" -> DateTimeFormatter.ofPattern("xxx").format(time);
      case "n" -> "\n";
      case "t" -> "\t";
      case "%" -> "%";
      // Java's formatter has the same conversions for these letters.
      default ->
          "aAbBCdDFhHIjmMNrRsSTyYzZ".contains(letter)
              ? String.format(Locale.US, "%t" + letter, time)
              : null;
    };
  }
}
