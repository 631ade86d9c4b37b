package io.rulemaker.rules.language;

import static io.rulemaker.rules.language.ExpressionFormatter.sourceOf;

import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.DecisionTime;
import io.rulemaker.rules.language.Syntax.Binary;
import io.rulemaker.rules.language.Syntax.Constraint;
import io.rulemaker.rules.language.Syntax.Expression;
import io.rulemaker.rules.language.Syntax.Literal;
import io.rulemaker.rules.language.Syntax.Name;
import io.rulemaker.rules.language.Syntax.Pattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Detects patterns that can never match, for example because their tests are mutually exclusive.
 *
 * @param type the fact type, or null if the pattern does not match a fact
 * @param warnings receives each warning with its line number
 */
record PatternLint(Class<?> type, BiConsumer<Integer, String> warnings) {
  /** The minimum and maximum value of each time field. */
  private static final Map<String, List<Integer>> TIME_FIELD_RANGES =
      Map.of("hour", List.of(0, 23), "minute", List.of(0, 59), "weekday", List.of(1, 7));

  /**
   * The values that a field can have under the tests seen so far, and the tests that set the lower
   * and upper bound.
   */
  private static final class Range {
    private double low = Double.NEGATIVE_INFINITY;
    private double high = Double.POSITIVE_INFINITY;
    private Binary lowest;
    private Binary highest;

    void narrow(Binary test, double value) {
      switch (test.operator()) {
        case "==" -> {
          from(test, value);
          to(test, value);
        }
        case ">" -> from(test, Math.nextUp(value));
        case ">=" -> from(test, value);
        case "<" -> to(test, Math.nextDown(value));
        case "<=" -> to(test, value);
        default -> {} // Other operators do not define a single range.
      }
    }

    private void from(Binary test, double value) {
      if (value > low) {
        low = value;
        lowest = test;
      }
    }

    private void to(Binary test, double value) {
      if (value < high) {
        high = value;
        highest = test;
      }
    }

    boolean isEmpty() {
      return low > high;
    }
  }

  void check(Pattern pattern) {
    List<Binary> tests = new ArrayList<>();
    for (Constraint constraint : pattern.constraints()) {
      split(constraint.test(), tests);
    }
    Map<String, Range> ranges = new HashMap<>();
    Map<String, String> equalities = new HashMap<>();
    for (Binary test : tests) {
      if (test.right() instanceof Literal value) {
        String component = sourceOf(test.left());
        if (value.value() instanceof Number number) {
          compareNumber(component, test, number, ranges);
        } else if (test.operator().equals("==")) {
          compareText(component, test, value, equalities);
        }
      }
    }
  }

  /** Splits a conjunction ({@code &&}) into its operands. */
  private static void split(Expression test, List<Binary> into) {
    if (test instanceof Binary binary) {
      if (binary.operator().equals("&&")) {
        split(binary.left(), into);
        split(binary.right(), into);
      } else {
        into.add(binary);
      }
    }
  }

  private void compareNumber(
      String component, Binary test, Number value, Map<String, Range> ranges) {
    List<Integer> limits = type == DecisionTime.class ? TIME_FIELD_RANGES.get(component) : null;
    Range range = ranges.computeIfAbsent(component, c -> new Range());
    if (limits != null && range.lowest == null && range.highest == null) {
      range.low = limits.get(0);
      range.high = limits.get(1);
    }
    if (range.isEmpty()) {
      return; // The contradiction has already been reported.
    }
    range.narrow(test, value.doubleValue());
    Binary other = range.lowest == test ? range.highest : range.lowest;
    if (range.isEmpty() && other != null) {
      reportContradiction(test, sourceOf(other), sourceOf(test));
    } else if (range.isEmpty()) {
      warnings.accept(
          test.line(),
          "compares '%s' with %s, which is out of range; use %s to %s"
              .formatted(component, value, limits.get(0), limits.get(1)));
    }
  }

  private void compareText(
      String component, Binary test, Literal value, Map<String, String> equalities) {
    if (value.value() == null) {
      if (alwaysHasValue(test.left())) {
        warnings.accept(
            test.line(),
            "can never match: '%s' is never null; to test for a missing fact, write not %s( … )"
                .formatted(component, type.getSimpleName()));
      }
      return;
    }
    String other = equalities.put(component, sourceOf(test));
    if (other != null && !other.equals(sourceOf(test))) {
      reportContradiction(test, other, sourceOf(test));
    }
    if (type == ConfiguredResource.class
        && component.equals("agent")
        && value.value() instanceof String agent
        && !agent.isEmpty()
        && !agent.contains(":")) {
      warnings.accept(
          test.line(),
          "can never match: agent names include their class; write \"ocf:heartbeat:"
              + agent
              + "\" or agent.endsWith( \":"
              + agent
              + "\" )");
    }
  }

  /**
   * Returns whether the expression is a fact component that is never null. Only {@code Boolean}
   * components are nullable.
   */
  private boolean alwaysHasValue(Expression expression) {
    return type != null
        && type.isRecord()
        && expression instanceof Name name
        && Stream.of(type.getRecordComponents())
            .anyMatch(
                each -> each.getName().equals(name.name()) && each.getType() != Boolean.class);
  }

  private void reportContradiction(Binary test, String one, String other) {
    warnings.accept(
        test.line(),
        "can never match: '"
            + one
            + "' and '"
            + other
            + "' are mutually exclusive; combine them with || or correct one");
  }
}
