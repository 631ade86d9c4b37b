package io.rulemaker.rules.fact;

/**
 * The time of the decision, in the cluster's time zone (option {@code time-zone}).
 *
 * @param epochSeconds seconds since 1970
 * @param hour hour of the day, 0 to 23
 * @param minute minute of the hour, 0 to 59
 * @param weekday day of the week, from 1 (Monday) to 7 (Sunday)
 * @param year the year, such as 2027
 * @param month month of the year, 1 to 12
 * @param day day of the month, 1 to 31
 * @param date the date in the form {@code 2027-12-25}
 */
public record DecisionTime(
    long epochSeconds,
    int hour,
    int minute,
    int weekday,
    int year,
    int month,
    int day,
    String date) {}
