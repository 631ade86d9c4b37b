package io.rulemaker.tools.cib;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.tools.common.CallingProcess;
import io.rulemaker.tools.common.ExitStatus;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Determines whether a time is before, within or after the period of a date expression. */
record DateExpression(Element expression, ZonedDateTime time) {
  /** The fields of a {@code date_spec}; the first that is out of range determines the result. */
  private static final List<Map.Entry<String, TemporalField>> FIELDS =
      List.of(
          Map.entry("years", ChronoField.YEAR),
          Map.entry("months", ChronoField.MONTH_OF_YEAR),
          Map.entry("monthdays", ChronoField.DAY_OF_MONTH),
          Map.entry("hours", ChronoField.HOUR_OF_DAY),
          Map.entry("minutes", ChronoField.MINUTE_OF_HOUR),
          Map.entry("seconds", ChronoField.SECOND_OF_MINUTE),
          Map.entry("yeardays", ChronoField.DAY_OF_YEAR),
          Map.entry("weekyears", IsoFields.WEEK_BASED_YEAR),
          Map.entry("weeks", IsoFields.WEEK_OF_WEEK_BASED_YEAR),
          Map.entry("weekdays", ChronoField.DAY_OF_WEEK));

  private static final List<ChronoUnit> UNITS =
      List.of(
          ChronoUnit.YEARS,
          ChronoUnit.MONTHS,
          ChronoUnit.WEEKS,
          ChronoUnit.DAYS,
          ChronoUnit.HOURS,
          ChronoUnit.MINUTES,
          ChronoUnit.SECONDS);
  private static final Pattern RANGE = Pattern.compile("(\\d{0,9})(?:-(\\d{0,9}))?");

  /** Returns OK, NOT_YET_IN_EFFECT, EXPIRED or INDETERMINATE. */
  ExitStatus evaluate() {
    ZonedDateTime start = date("start");
    ZonedDateTime end = date("end");
    return switch (expression.get("operation", "in_range")) {
      case "gt" -> start == null ? ExitStatus.INDETERMINATE : verdict(!time.isAfter(start), false);
      case "lt" -> end == null ? ExitStatus.INDETERMINATE : verdict(false, !time.isBefore(end));
      case "in_range" -> inRange(start, end == null ? afterDuration(start) : end);
      case "date_spec" -> matchFields(expression.child("date_spec"));
      default -> ExitStatus.INDETERMINATE;
    };
  }

  private ExitStatus inRange(ZonedDateTime start, ZonedDateTime end) {
    return start == null && end == null
        ? ExitStatus.INDETERMINATE
        : verdict(start != null && time.isBefore(start), end != null && time.isAfter(end));
  }

  private ZonedDateTime afterDuration(ZonedDateTime start) {
    Element duration = expression.child("duration");
    if (start == null || duration == null) {
      return null;
    }
    ZonedDateTime end = start;
    for (ChronoUnit unit : UNITS) {
      String amount = duration.get(unit.name().toLowerCase(Locale.ROOT), "");
      end = amount.matches("-?\\d{1,8}") ? end.plus(Long.parseLong(amount), unit) : end;
    }
    return end;
  }

  private ExitStatus matchFields(Element specification) {
    for (Map.Entry<String, TemporalField> field : FIELDS) {
      Matcher range = RANGE.matcher(specification.get(field.getKey(), ""));
      if (!range.matches()) {
        return ExitStatus.INDETERMINATE;
      }
      int value = time.get(field.getValue());
      String low = range.group(1);
      String high = Objects.requireNonNullElse(range.group(2), low);
      ExitStatus result =
          verdict(
              !low.isEmpty() && value < Integer.parseInt(low),
              !high.isEmpty() && value > Integer.parseInt(high));
      if (result != ExitStatus.OK) {
        return result;
      }
    }
    return ExitStatus.OK;
  }

  private static ExitStatus verdict(boolean early, boolean late) {
    return early ? ExitStatus.NOT_YET_IN_EFFECT : late ? ExitStatus.EXPIRED : ExitStatus.OK;
  }

  private ZonedDateTime date(String attribute) {
    return expression.has(attribute) ? parse(expression.get(attribute), time).orElse(null) : null;
  }

  /** Returns the current time in the caller's time zone. */
  static ZonedDateTime now(CallingProcess process) {
    if (process.variable("TZ").isPresent()) {
      process.requireOwnProcess(); // The node service has another default time zone.
    }
    return ZonedDateTime.now(ZoneId.systemDefault()).withNano(0);
  }

  /** Parses an ISO 8601 date. Missing parts, such as the time zone, are taken from {@code now}. */
  static Optional<ZonedDateTime> parse(String text, ZonedDateTime now) {
    return Dates.parse(text, now.toEpochSecond(), now.getZone()).stream()
        .mapToObj(seconds -> Instant.ofEpochSecond(seconds).atZone(now.getZone()))
        .findFirst();
  }
}
