package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.UnaryExpr;
import io.rulemaker.rules.check.RuleAnalysis.Match;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.fact.Running;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.BehaviorDescr;

/** Rejects a pattern that can never match because of its constraints. */
record PatternLint(RuleAnalysis rule, Match match) {
  /** Limits the number of comparisons, because the search for contradictions is quadratic. */
  private static final int MAX_COMPARISONS = 100;

  private static final Map<Character, Long> SECONDS_PER_UNIT = Map.of('d', 86_400L, 'h', 3600L);

  private static final Pattern PARTIAL_NAME_TEST =
      Pattern.compile(
          "(?<![\\w$])resource(\\(\\))?(\\s+(not\\s+)?|\\.)(matches|contains|str|startsWith|endsWith)");

  static void check(RuleAnalysis rule, Match match) {
    PatternLint lint = new PatternLint(rule, match);
    List<Comparison> comparisons = match.comparisons().stream().limit(MAX_COMPARISONS).toList();
    for (int i = 0; i < comparisons.size(); i++) {
      Comparison later = comparisons.get(i);
      lint.checkNull(later);
      lint.checkAgent(later);
      comparisons.subList(0, i).forEach(earlier -> lint.checkPair(earlier, later));
    }
    DateLint.check(rule, match, comparisons);
    lint.checkNegations();
    lint.checkWindows();
    lint.checkPartialNames();
  }

  private void checkPair(Comparison earlier, Comparison later) {
    if (source(earlier.left()).equals(source(later.left()))
        && (range(earlier).and(range(later)).isEmpty(isIntegral(later))
            || rulesOut(earlier, later)
            || rulesOut(later, earlier))) {
      throw contradiction(later.right().get(0), earlier, later);
    }
  }

  private Mistake contradiction(Node place, Object one, Object other) {
    return rule.mistake(
        ParsedPolicy.line(place),
        "can never match: '%s' and '%s' are mutually exclusive; combine them with || or correct"
            + " one",
        one,
        other);
  }

  /** Returns whether {@code selection} allows only values for which {@code other} is false. */
  private static boolean rulesOut(Comparison selection, Comparison other) {
    if (!selection.selects()) {
      return false;
    }
    if (other.excludes()) {
      return sources(other).containsAll(sources(selection));
    }
    // Numbers are excluded because 1 and 1.0 differ only as text; they are compared as ranges.
    return other.selects()
        && Stream.of(selection, other)
            .allMatch(
                each ->
                    each.constants() != null
                        && each.right().stream()
                            .noneMatch(value -> Expressions.literal(value) instanceof BigDecimal))
        && Collections.disjoint(selection.constants(), other.constants());
  }

  private static List<String> sources(Comparison comparison) {
    return comparison.right().stream().map(Expressions::source).toList();
  }

  private void checkNegations() {
    Set<String> tests = match.tests().stream().map(Expressions::source).collect(Collectors.toSet());
    for (Expression test : match.tests()) {
      if (test instanceof UnaryExpr not && tests.contains(source(not.getExpression()))) {
        throw contradiction(test, source(not.getExpression()), source(test));
      }
    }
  }

  /** A closed interval of numbers. */
  private record Range(double low, double high) {
    static final Range ALL = new Range(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);

    Range and(Range other) {
      return new Range(Math.max(low, other.low), Math.min(high, other.high));
    }

    boolean isEmpty(boolean integral) {
      return integral ? Math.ceil(low) > Math.floor(high) : low > high;
    }
  }

  /** Returns an interval that contains every value for which a comparison holds. */
  private static Range range(Comparison comparison) {
    if (comparison.right().size() != 1
        || !(Expressions.literal(comparison.right().get(0)) instanceof BigDecimal number)) {
      return Range.ALL;
    }
    double value = number.doubleValue();
    return switch (comparison.operator()) {
      case "==" -> new Range(value, value);
      case ">" -> new Range(Math.nextUp(value), Range.ALL.high);
      case ">=" -> new Range(value, Range.ALL.high);
      case "<" -> new Range(Range.ALL.low, Math.nextDown(value));
      case "<=" -> new Range(Range.ALL.low, value);
      default -> Range.ALL;
    };
  }

  /** Returns the class of the vocabulary field that a comparison tests, or null. */
  private Class<?> fieldClass(Comparison comparison) {
    Class<?> record = match.type().raw();
    int index = record.isRecord() ? match.type().fields().indexOf(source(comparison.left())) : -1;
    return index < 0 ? null : record.getRecordComponents()[index].getType();
  }

  private boolean isIntegral(Comparison comparison) {
    return fieldClass(comparison) == int.class || fieldClass(comparison) == long.class;
  }

  /** Rejects a comparison of a fact's field with null. */
  private void checkNull(Comparison comparison) {
    if (fieldClass(comparison) == null) {
      return;
    }
    String field = source(comparison.left());
    int line = ParsedPolicy.line(comparison.left());
    if (comparison.operator().equals("==")
        && comparison.right().get(0).isNullLiteralExpr()
        && Vocabulary.FACTS.contains(match.type().raw())
        && fieldClass(comparison) != Boolean.class) {
      throw rule.mistake(
          line,
          "can never match: '%s' is never null; to test for a missing fact, write not %s( … )",
          field,
          match.type().name());
    }
  }

  /** Rejects the use of the agent if a comparison rules out primitives. */
  private void checkAgent(Comparison kind) {
    if (match.type().raw() != ConfiguredResource.class
        || !source(kind.left()).equals("kind")
        || kind.constants() == null) {
      return;
    }
    boolean collective =
        kind.constants().contains(ResourceKind.PRIMITIVE.name()) ? kind.excludes() : kind.selects();
    if (collective
        && (match.bindings().containsValue("agent")
            || match.tests().stream().anyMatch(PatternLint::needsAgent))) {
      throw rule.mistake(
          ParsedPolicy.line(kind.left()),
          "uses 'agent', which is always empty for a group, clone or bundle; match its primitives with ConfiguredResource( parent == …, agent == … )");
    }
  }

  private static boolean needsAgent(Expression test) {
    Comparison comparison = Comparison.of(test);
    return !(comparison != null
            && comparison.selects()
            && Set.of("").equals(comparison.constants()))
        && test.findAll(Expression.class).stream()
            .anyMatch(each -> "agent".equals(Expressions.name(each)));
  }

  /**
   * Warns about a condition that tests only part of a name, because it does not match the implied
   * facts of a group.
   */
  private void checkPartialNames() {
    List<String> constraints = match.tests().stream().map(Expressions::source).toList();
    if (match.type().raw() == Running.class
        && constraints.stream().anyMatch(each -> PARTIAL_NAME_TEST.matcher(each).find())
        && ImpliedFacts.restrictions("Running", constraints).contains("!implied")
        && constraints.stream().noneMatch(each -> each.contains("implied"))) {
      rule.warn(
          match.pattern().getLine(),
          "tests the names of primitives only; to match groups and clones, bind"
              + " ConfiguredResource( $id : id, … ) and write Running( resource == $id ), or else"
              + " add !implied");
    }
  }

  private void checkWindows() {
    List<BehaviorDescr> windows =
        Objects.requireNonNullElse(match.pattern().getBehaviors(), List.of());
    for (BehaviorDescr window : windows) {
      String length = String.join(",", window.getParameters()).strip();
      if (!window.getSubType().equals("time")) {
        continue;
      }
      if (length.matches("\\d+")) {
        rule.warn(
            match.pattern().getLine(),
            "has a window of %1$s milliseconds; add a unit, such as %1$ss or %1$sm",
            length);
      } else if (length.matches("\\d{1,9}[dh]")
          && Long.parseLong(length.replaceAll("\\D", ""))
                  * SECONDS_PER_UNIT.get(length.charAt(length.length() - 1))
              > ClusterEvent.RETENTION.toSeconds()) {
        rule.warn(
            match.pattern().getLine(),
            "has a window of %1$s, but the cluster keeps events for %2$s days; use at most %2$sd",
            length,
            ClusterEvent.RETENTION.toDays());
      }
    }
  }
}
