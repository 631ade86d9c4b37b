package io.rulemaker.common.yaml;

import io.rulemaker.cib.value.IsoDuration;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Parses a duration in a YAML file, such as {@code 90}, {@code 1.5s}, {@code 1h30m}, {@code 2 days}
 * or {@code P1D}. Unlike the syntax of the CIB, it never ignores or truncates a part of the text.
 */
@NullMarked
public final class WrittenDuration {
  private static final Duration MAX = Duration.ofDays(3650);
  private static final String NUMBER = "\\+?(\\d+(?:\\.\\d*)?)";
  private static final Pattern PART = Pattern.compile("\\G" + NUMBER + "\\s*([a-z]+)\\s*");

  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "us|usecs?|microseconds?", ChronoUnit.MICROS,
          "ms|msecs?|millis|milliseconds?", ChronoUnit.MILLIS,
          "s|secs?|seconds?", ChronoUnit.SECONDS,
          "m|mins?|minutes?", ChronoUnit.MINUTES,
          "h|hrs?|hours?", ChronoUnit.HOURS,
          "d|days?", ChronoUnit.DAYS,
          "w|weeks?", ChronoUnit.WEEKS);

  private WrittenDuration() {}

  /** Returns the duration, or empty if it is invalid, negative or longer than ten years. */
  public static Optional<Duration> parse(String written) {
    String text = written.strip().toLowerCase(Locale.ROOT);
    Optional<BigDecimal> ms =
        written.startsWith("P") && !written.contains("-")
            ? IsoDuration.parse(written).map(iso -> BigDecimal.valueOf(iso.toMillis()))
            : sumMs(text.matches(NUMBER) ? text + "s" : text);
    return ms.filter(each -> each.compareTo(BigDecimal.valueOf(MAX.toMillis())) <= 0)
        .map(each -> Duration.ofMillis(each.setScale(0, RoundingMode.HALF_UP).longValue()));
  }

  private static Optional<BigDecimal> sumMs(String text) {
    BigDecimal sum = BigDecimal.ZERO;
    for (Matcher part = PART.matcher(text); part.find(); ) {
      Optional<ChronoUnit> unit =
          UNITS.entrySet().stream()
              .filter(each -> part.group(2).matches(each.getKey()))
              .map(Map.Entry::getValue)
              .findFirst();
      if (unit.isEmpty()) {
        break;
      }
      BigDecimal unitMs = BigDecimal.valueOf(unit.get().getDuration().toNanos(), 6);
      sum = sum.add(new BigDecimal(part.group(1)).multiply(unitMs));
      if (part.end() == text.length()) {
        return Optional.of(sum);
      }
    }
    return Optional.empty();
  }
}
