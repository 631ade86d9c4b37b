package io.rulemaker.scheduler.config;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Dates;
import io.rulemaker.scheduler.config.DateCondition.Timing;
import io.rulemaker.scheduler.model.Cluster;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalField;
import java.time.zone.ZoneOffsetTransition;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the next change of the date conditions that recur: a {@code date_spec}, or a time without a
 * date. The {@code recheck-by} of a transition graph omits these changes (CF-23).
 */
public final class RecurringDates {
  private static final long DAY_SECONDS = 86_400;

  /** Limits the search for a change that never comes. A later decision continues the search. */
  private static final int MAX_STEPS = 1_000;

  private RecurringDates() {}

  /** Returns the latest time for the next decision, in epoch seconds; 0 if there is none. */
  public static long recheckAt(Cluster cluster) {
    long earliest = cluster.recheckAt() == 0 ? Long.MAX_VALUE : cluster.recheckAt();
    for (Element condition : cluster.evaluatedDates) {
      Element written = condition.child("date_spec");
      Element spec = written == null ? null : cluster.document.resolve(written);
      long change =
          spec == null ? nextDay(cluster, condition) : nextChange(spec, cluster.now, cluster.zone);
      earliest = Math.min(earliest, change);
    }
    return earliest == Long.MAX_VALUE ? 0 : earliest;
  }

  /** A time without a date refers to the current day, so its meaning changes at midnight. */
  private static long nextDay(Cluster cluster, Element condition) {
    return Stream.of("start", "end").map(condition::get).anyMatch(Dates::isTimeOfDay)
        ? nextBoundary(Instant.ofEpochSecond(cluster.now).atZone(cluster.zone), DAY_SECONDS)
        : Long.MAX_VALUE;
  }

  /** Returns when a {@code date_spec} begins or ceases to match, in epoch seconds. */
  static long nextChange(Element spec, long now, ZoneId zone) {
    long time = now;
    boolean matched = false;
    for (int step = 0; step < MAX_STEPS; step++) {
      ZonedDateTime local = Instant.ofEpochSecond(time).atZone(zone);
      long finestUnit = DAY_SECONDS;
      long coarsestMismatch = 0;
      for (Map.Entry<String, TemporalField> field : DateCondition.FIELDS) {
        String range = spec.get(field.getKey());
        if (range != null) {
          long unit = field.getValue().getBaseUnit().getDuration().toSeconds();
          finestUnit = Math.min(finestUnit, unit);
          if (DateCondition.compare(range, local.get(field.getValue())) != Timing.WITHIN) {
            coarsestMismatch = Math.max(coarsestMismatch, Math.min(unit, DAY_SECONDS));
          }
        }
      }
      if (step > 0 && matched != (coarsestMismatch == 0)) {
        break;
      }
      matched = coarsestMismatch == 0;
      time = nextBoundary(local, matched ? finestUnit : coarsestMismatch);
    }
    return time;
  }

  /** Returns when the local time next reaches a multiple of a unit, or its UTC offset changes. */
  private static long nextBoundary(ZonedDateTime time, long unitSeconds) {
    long elapsed = time.toLocalTime().toSecondOfDay() % unitSeconds;
    long boundary = time.toEpochSecond() - elapsed + unitSeconds;
    ZoneOffsetTransition shift = time.getZone().getRules().nextTransition(time.toInstant());
    return shift == null ? boundary : Math.min(boundary, shift.toEpochSecond());
  }
}
