package io.rulemaker.rules.check;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.BinaryExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.google.common.collect.Range;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.DecisionTime;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.drools.mvel.parser.ast.expr.DrlxExpression;
import org.jspecify.annotations.NullMarked;

/**
 * Reports a literal that is compared with a field which never has that value. This is an error for
 * a date, or if a pattern requires the value. Otherwise it is a warning, because a rule with {@code
 * weekday == 0 || weekday == 7} works.
 *
 * @param comparison has the field on its left
 * @param required whether the enclosing pattern matches only if the field has one of the values
 */
@NullMarked
record LiteralLint(RuleAnalysis rule, FactField field, Comparison comparison, boolean required) {
  private static final Map<String, Range<Integer>> TIME_RANGES =
      Map.of(
          "hour", Range.closed(0, 23),
          "minute", Range.closed(0, 59),
          "weekday", Range.closed(1, 7),
          "month", Range.closed(1, 12),
          "day", Range.closed(1, 31));

  private static final Map<String, String> MIRRORED =
      Map.of("<", ">", "<=", ">=", ">", "<", ">=", "<=", "==", "==", "!=", "!=");

  /** Checks a comparison, given with the expression that it was read from. */
  static void check(RuleAnalysis rule, Scope scope, Expression whole, Comparison comparison) {
    if (!comparison.selects() && !comparison.excludes() && !comparison.isRelational()) {
      return;
    }
    boolean required = !comparison.excludes() && isConjunct(whole);
    FactField.of(comparison.left(), scope)
        .map(field -> new LiteralLint(rule, field, comparison, required && field.ofPattern()))
        .ifPresent(LiteralLint::report);
    String operator = MIRRORED.get(comparison.operator());
    if (operator != null) {
      Comparison mirrored =
          new Comparison(comparison.right().get(0), operator, false, List.of(comparison.left()));
      FactField.of(mirrored.left(), scope)
          .map(field -> new LiteralLint(rule, field, mirrored, false))
          .ifPresent(LiteralLint::report);
    }
  }

  private static boolean isConjunct(Node node) {
    return node.getParentNode()
        .map(
            parent ->
                (parent instanceof EnclosedExpr
                        || parent instanceof DrlxExpression
                        || (parent instanceof BinaryExpr both
                            && both.getOperator() == BinaryExpr.Operator.AND))
                    && isConjunct(parent))
        .orElse(true);
  }

  private void report() {
    List<Mistake> mistakes = new ArrayList<>();
    for (Expression value : comparison.right()) {
      Object literal = Expressions.literal(value);
      if (literal instanceof BigDecimal number) {
        checkNumber(value, number).ifPresent(mistakes::add);
      } else if (literal instanceof String word && (required || !word.isEmpty())) {
        checkWord(word, ParsedPolicy.line(value)).ifPresent(mistakes::add);
      }
    }
    boolean error = required || isDate();
    mistakes.forEach(each -> (error ? rule.errors : rule.warnings).add(each.diagnostic()));
    if (error && !mistakes.isEmpty()) {
      throw mistakes.get(0);
    }
  }

  private boolean isDate() {
    return field.owner() == DecisionTime.class && field.name().equals("date");
  }

  private Optional<Mistake> checkNumber(Expression value, BigDecimal number) {
    Range<Integer> range = TIME_RANGES.get(field.name());
    if (field.owner() != DecisionTime.class
        || range == null
        || IntStream.rangeClosed(range.lowerEndpoint(), range.upperEndpoint())
            .anyMatch(each -> accepts(BigDecimal.valueOf(each).compareTo(number)))) {
      return Optional.empty();
    }
    return Optional.of(
        rule.mistake(
            ParsedPolicy.line(value),
            "compares '%s' with %s, which is out of range; use %s to %s",
            field.name(),
            Expressions.source(value),
            range.lowerEndpoint(),
            range.upperEndpoint()));
  }

  /** Applies the operator to the result of {@code compareTo}. An exclusion counts as equality. */
  private boolean accepts(int order) {
    return switch (comparison.operator()) {
      case "<" -> order < 0;
      case "<=" -> order <= 0;
      case ">" -> order > 0;
      case ">=" -> order >= 0;
      default -> order == 0;
    };
  }

  private Optional<Mistake> checkWord(String word, int line) {
    if (isDate() && !isCalendarDate(word)) {
      return mistake(
          line,
          "'date' is never \"%s\"; write a date such as \"2027-12-25\", or month == 12, day == 25 for every year",
          word);
    }
    if (comparison.isRelational()) {
      return Optional.empty();
    }
    if (field.owner() == ConfiguredResource.class
        && field.name().equals("agent")
        && word.matches("[^:]+")) {
      return mistake(
          line,
          "agent names include their class; write \"ocf:heartbeat:%1$s\" or"
              + " agent.endsWith( \":%1$s\" )",
          word);
    }
    List<String> words = AllowedValues.ofField(field.owner(), field.name());
    return words == null || words.contains(word)
        ? Optional.empty()
        : mistake(
            line,
            "'%s' is never \"%s\"; %s",
            field.name(),
            word,
            WordSuggester.proposal(word, words, "use one of " + String.join(" ", words)));
  }

  private Optional<Mistake> mistake(int line, String format, Object... arguments) {
    boolean neverMatches = required && comparison.selects() && comparison.right().size() == 1;
    String effect = neverMatches ? "can never match: " : "compares with an impossible value: ";
    return Optional.of(rule.mistake(line, effect + format, arguments));
  }

  private static boolean isCalendarDate(String text) {
    try {
      return LocalDate.parse(text).toString().matches("\\d{4}-.*");
    } catch (DateTimeParseException e) {
      return false;
    }
  }
}
