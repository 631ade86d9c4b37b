package io.rulemaker.rules.check;

import io.rulemaker.rules.check.RuleAnalysis.Match;
import io.rulemaker.rules.fact.DecisionTime;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Rejects constraints on the date that no day of the calendar satisfies. */
@NullMarked
final class DateLint {
  private static final Map<String, ChronoField> FIELDS =
      Map.of(
          "year",
          ChronoField.YEAR,
          "month",
          ChronoField.MONTH_OF_YEAR,
          "day",
          ChronoField.DAY_OF_MONTH,
          "weekday",
          ChronoField.DAY_OF_WEEK);

  /** Every day of the year falls on every weekday within 28 years. */
  private static final int CYCLE_YEARS = 28;

  private DateLint() {}

  static void check(RuleAnalysis rule, Match match, List<Comparison> comparisons) {
    if (match.type().raw() != DecisionTime.class) {
      return;
    }
    List<Comparison> tests = comparisons.stream().filter(DateLint::isDecidable).toList();
    Predicate<LocalDate> all =
        tests.stream().map(DateLint::predicate).reduce(date -> true, Predicate::and);
    boolean possible =
        years(tests)
            .anyMatch(
                year ->
                    LocalDate.of(year, 1, 1)
                        .datesUntil(LocalDate.of(year + 1, 1, 1))
                        .anyMatch(all));
    if (!possible) {
      throw rule.mistake(
          ParsedPolicy.line(tests.get(0).left()),
          "can never match: no date satisfies '%s'; correct the date",
          tests.stream().map(Comparison::toString).collect(Collectors.joining(", ")));
    }
  }

  /** Returns whether a comparison tests a field of the date against plain literals. */
  private static boolean isDecidable(Comparison test) {
    String field = Expressions.source(test.left());
    if (field.equals("date")) {
      return test.selects()
          && test.right().stream()
              .allMatch(
                  each ->
                      Expressions.literal(each) instanceof String text
                          && text.matches("\\d{4}-.*"));
    }
    boolean operator =
        test.selects() || (!field.equals("year") && (test.excludes() || test.isRelational()));
    return FIELDS.containsKey(field)
        && operator
        && test.right().stream()
            .allMatch(
                each ->
                    Expressions.literal(each) instanceof BigDecimal number
                        && number.toString().matches("\\d{1,4}"));
  }

  /** Returns the years that the tests select, or else a whole cycle of the calendar. */
  private static IntStream years(List<Comparison> tests) {
    return tests.stream()
        .filter(test -> List.of("year", "date").contains(Expressions.source(test.left())))
        .findFirst()
        .map(
            test ->
                values(test).stream()
                    .mapToInt(value -> Integer.parseInt(value.split("-", 2)[0]))
                    .distinct())
        .orElseGet(() -> IntStream.range(2000, 2000 + CYCLE_YEARS));
  }

  private static List<String> values(Comparison test) {
    return test.right().stream().map(Expressions::constant).toList();
  }

  private static Predicate<LocalDate> predicate(Comparison test) {
    List<String> values = values(test);
    ChronoField field = FIELDS.get(Expressions.source(test.left()));
    if (field == null) {
      return date -> values.contains(date.toString());
    }
    List<Integer> numbers = values.stream().map(Integer::valueOf).toList();
    return date ->
        switch (test.operator()) {
          case "<" -> date.get(field) < numbers.get(0);
          case "<=" -> date.get(field) <= numbers.get(0);
          case ">" -> date.get(field) > numbers.get(0);
          case ">=" -> date.get(field) >= numbers.get(0);
          default -> numbers.contains(date.get(field)) == test.selects();
        };
  }
}
