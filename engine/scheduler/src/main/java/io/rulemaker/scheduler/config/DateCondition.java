package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.scheduler.model.Cluster;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** Evaluates a {@code <date_expression>} condition (CF-23). */
public final class DateCondition {
  /** The position of the current time relative to the period of a condition. */
  public enum Timing {
    EARLY,
    WITHIN,
    LATE,
    MALFORMED
  }

  /**
   * The duration units in the order in which they are added to the start date. The order matters at
   * the end of a month: adding one month to January 31 gives the last day of February.
   */
  private static final List<ChronoUnit> DURATION_UNITS =
      List.of(
          ChronoUnit.YEARS,
          ChronoUnit.MONTHS,
          ChronoUnit.WEEKS,
          ChronoUnit.DAYS,
          ChronoUnit.HOURS,
          ChronoUnit.MINUTES,
          ChronoUnit.SECONDS);

  /**
   * The fields of a {@code date_spec}. The first field that is out of range determines the timing.
   */
  static final List<Map.Entry<String, TemporalField>> FIELDS =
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

  private DateCondition() {}

  static boolean passes(Cluster cluster, Element condition) {
    cluster.evaluatedDates.add(condition);
    return timing(cluster, condition) == Timing.WITHIN;
  }

  /**
   * Evaluates a condition at the cluster's current time. Records a problem if the condition is
   * malformed.
   */
  public static Timing timing(Cluster cluster, Element condition) {
    String operation = condition.get("operation", "in_range").toLowerCase(Locale.ROOT);
    return switch (operation) {
      case "in_range" -> inRange(cluster, condition);
      case "gt" -> after(cluster, condition);
      case "lt" -> before(cluster, condition);
      case "date_spec" -> matchesSpec(cluster, condition);
      default -> malformed(cluster, condition, "unknown operation '" + operation + "'");
    };
  }

  private static Timing after(Cluster cluster, Element condition) {
    OptionalLong start = date(cluster, condition, "start");
    if (start.isEmpty()) {
      return invalid(cluster, condition, "start");
    }
    if (cluster.now > start.getAsLong()) {
      return Timing.WITHIN;
    }
    cluster.requestRecheckAt(start.getAsLong() + 1);
    return Timing.EARLY;
  }

  private static Timing before(Cluster cluster, Element condition) {
    OptionalLong end = date(cluster, condition, "end");
    if (end.isEmpty()) {
      return invalid(cluster, condition, "end");
    }
    if (cluster.now >= end.getAsLong()) {
      return Timing.LATE;
    }
    cluster.requestRecheckAt(end.getAsLong());
    return Timing.WITHIN;
  }

  private static Timing inRange(Cluster cluster, Element condition) {
    OptionalLong start = date(cluster, condition, "start");
    OptionalLong end = date(cluster, condition, "end");
    if (start.isEmpty() && condition.has("start")) {
      return invalid(cluster, condition, "start");
    }
    if (end.isEmpty() && condition.has("end")) {
      return invalid(cluster, condition, "end");
    }
    Element duration = condition.child("duration");
    if (end.isEmpty() && duration != null) {
      end =
          start.isEmpty()
              ? start
              : plus(cluster, cluster.date(condition.get("start")).orElseThrow(), duration);
      if (end.isEmpty()) {
        return malformed(cluster, condition, "the duration is invalid or has no start");
      }
    }
    if (start.isEmpty() && end.isEmpty()) {
      return malformed(cluster, condition, "in_range has neither start nor end");
    }
    if (start.isPresent() && end.isPresent() && end.getAsLong() < start.getAsLong()) {
      malformed(cluster, condition, "the end is before the start");
    }
    if (start.isPresent() && cluster.now < start.getAsLong()) {
      cluster.requestRecheckAt(start.getAsLong());
      return Timing.EARLY;
    }
    if (end.isPresent() && cluster.now > end.getAsLong()) {
      return Timing.LATE;
    }
    end.ifPresent(instant -> cluster.requestRecheckAt(instant + 1));
    return Timing.WITHIN;
  }

  private static OptionalLong date(Cluster cluster, Element condition, String attribute) {
    return cluster.epochSeconds(condition.get(attribute));
  }

  private static Timing invalid(Cluster cluster, Element condition, String attribute) {
    String text = condition.get(attribute);
    return malformed(
        cluster,
        condition,
        text == null ? attribute + " is missing" : "invalid date '" + text + "' in " + attribute);
  }

  private static OptionalLong plus(Cluster cluster, ZonedDateTime start, Element written) {
    Element duration = cluster.document.resolve(written);
    if (duration == null) {
      return OptionalLong.empty();
    }
    try {
      ZonedDateTime end = start;
      for (ChronoUnit unit : DURATION_UNITS) {
        String text = duration.get(unit.name().toLowerCase(Locale.ROOT));
        if (text != null) {
          OptionalLong amount = Integers.parse(text);
          if (amount.isEmpty()) {
            return OptionalLong.empty();
          }
          end = end.plus(amount.getAsLong(), unit);
        }
      }
      return OptionalLong.of(end.toEpochSecond());
    } catch (DateTimeException | ArithmeticException outOfRange) {
      return OptionalLong.empty();
    }
  }

  private static Timing matchesSpec(Cluster cluster, Element condition) {
    Element written = condition.child("date_spec");
    Element spec = written == null ? null : cluster.document.resolve(written);
    if (spec == null) {
      return malformed(cluster, condition, "the date_spec is missing");
    }
    ZonedDateTime now = Instant.ofEpochSecond(cluster.now).atZone(cluster.zone);
    for (Map.Entry<String, TemporalField> field : FIELDS) {
      if (spec.has(field.getKey())) {
        Timing timing = compare(cluster, spec, field.getKey(), now.get(field.getValue()));
        if (timing != Timing.WITHIN) {
          return timing;
        }
      }
    }
    return Timing.WITHIN;
  }

  private static Timing compare(Cluster cluster, Element spec, String field, int value) {
    String range = spec.get(field);
    Timing timing = compare(range, value);
    if (timing == Timing.MALFORMED) {
      malformed(
          cluster,
          spec,
          "invalid %s '%s', expected a number or a range such as 1-5".formatted(field, range));
    }
    return timing;
  }

  static Timing compare(String range, int value) {
    int dash = range.indexOf('-');
    String low = dash < 0 ? range : range.substring(0, dash);
    String high = dash < 0 ? range : range.substring(dash + 1);
    OptionalLong from = Integers.parse(low);
    OptionalLong to = Integers.parse(high);
    boolean valid =
        (from.isPresent() || (low.isEmpty() && to.isPresent()))
            && (to.isPresent() || (high.isEmpty() && from.isPresent()));
    if (!valid) {
      return Timing.MALFORMED;
    }
    if (value < from.orElse(Long.MIN_VALUE)) {
      return Timing.EARLY;
    }
    return value > to.orElse(Long.MAX_VALUE) ? Timing.LATE : Timing.WITHIN;
  }

  private static Timing malformed(Cluster cluster, Element condition, String why) {
    CibRuleEvaluator.malformed(cluster, condition, why);
    return Timing.MALFORMED;
  }
}
