package io.rulemaker.scheduler.place;

import io.rulemaker.rules.fact.AttributeAge;
import io.rulemaker.rules.fact.ConditionAge;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.rules.fact.LastStart;
import io.rulemaker.rules.fact.NodeUptime;
import io.rulemaker.scheduler.model.Cluster;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;

/** Computes the facts whose values change with the clock. Times are in epoch seconds. */
public final class ClockFacts {
  private ClockFacts() {}

  /** Returns the current-time fact, with the date and time in the given zone. */
  public static DecisionTime decisionTime(long time, ZoneId zone) {
    ZonedDateTime local = Instant.ofEpochSecond(time).atZone(zone);
    return new DecisionTime(
        time,
        local.getHour(),
        local.getMinute(),
        local.getDayOfWeek().getValue(),
        local.getYear(),
        local.getMonthValue(),
        local.getDayOfMonth(),
        local.toLocalDate().toString());
  }

  /**
   * Advances a fact from {@code cluster.now} to a later time. A fact that does not depend on the
   * clock is returned unchanged.
   */
  public static Object at(Object fact, Cluster cluster, long time) {
    long elapsed = time - cluster.now;
    if (fact instanceof NodeUptime uptime) {
      return new NodeUptime(uptime.node(), uptime.seconds() + elapsed);
    }
    if (fact instanceof AttributeAge age) {
      return new AttributeAge(age.node(), age.name(), age.value(), age.seconds() + elapsed);
    }
    if (fact instanceof ConditionAge age) {
      return new ConditionAge(age.name(), age.subject(), age.seconds() + elapsed);
    }
    if (fact instanceof LastStart start) {
      return new LastStart(
          start.resource(), start.node(), start.seconds() + elapsed, start.implied());
    }
    return fact instanceof DecisionTime ? decisionTime(time, cluster.zone) : fact;
  }
}
