package io.rulemaker.rules.check;

import static io.rulemaker.rules.check.Expressions.mistake;
import static io.rulemaker.rules.check.Expressions.source;

import com.github.javaparser.ast.expr.Expression;
import io.rulemaker.rules.check.Type.Kind;
import io.rulemaker.rules.event.ClusterEvent;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.PatternSyntaxException;

/** Checks that the operands of a comparison have compatible types. */
record ComparisonChecker(ExpressionChecker expressions, Comparison comparison) {
  void check() {
    Expression left = comparison.left();
    Type type = expressions.type(left);
    for (Expression right : comparison.right()) {
      Type other = expressions.type(right);
      if (comparison.isRelational() || comparison.selects() || comparison.excludes()) {
        checkOperands(type, right, other);
      } else if (comparison.operator().equals("matches")) {
        if (!type.fits(Type.TEXT)) {
          throw mistake(
              left,
              "operator 'matches' requires strings, but '%s' is %s; compare it with ==",
              left,
              type);
        }
        checkRegularExpression(right);
      } else if (comparison.isTemporal()) {
        requireEvent(type, left, "'" + comparison.operator() + "'");
        requireEvent(other, right, "'" + comparison.operator() + "'");
      }
    }
  }

  private static void requireEvent(Type type, Expression operand, String construct) {
    requireEvent(type, ParsedPolicy.line(operand), construct);
  }

  /** Rejects a temporal construct on a fact that has no time. */
  static void requireEvent(Type type, int line, String construct) {
    boolean event =
        type.declared() != null
            ? type.declared().isEvent()
            : ClusterEvent.class.isAssignableFrom(type.raw());
    if (type.is(Kind.FACT) && !event) {
      throw new Mistake(
          line,
          "%s requires an event, but '%s' describes the current state; match an event"
              + " such as OperationFailed or NodeLost",
          construct,
          type.name());
    }
  }

  /** Rejects a literal that is not a valid regular expression. */
  static void checkRegularExpression(Expression expression) {
    if (Expressions.literal(expression) instanceof String text) {
      try {
        new RegexCheckpoints(text).compile();
      } catch (PatternSyntaxException e) {
        throw mistake(
            expression,
            "invalid regular expression '%s': %s; correct it",
            text,
            e.getDescription().toLowerCase(Locale.ROOT));
      }
    }
  }

  private void checkOperands(Type type, Expression right, Type other) {
    Expression left = comparison.left();
    if (comparison.isRelational() && (type.is(Kind.NULL) || other.is(Kind.NULL))) {
      throw mistake(left, "'null' cannot be compared with < or >; use == or !=");
    }
    if (comparison.isRelational() || type.is(Kind.NUMBER) || other.is(Kind.NUMBER)) {
      Concatenations.rejectAsNumber(left);
      Concatenations.rejectAsNumber(right);
    }
    if (type.fits(other) || other.is(Kind.NULL)) {
      checkCompatible(type, right, other);
    } else if (Set.of(Kind.TEXT, Kind.NUMBER).containsAll(List.of(type.kind(), other.kind()))) {
      Expression text = type.is(Kind.TEXT) ? left : right;
      if (Expressions.literal(text) instanceof String value) {
        throw mistake(
            left,
            "'%s' is a number, but %s is a string; %s",
            text == left ? right : left,
            text,
            Expressions.asNumber(value));
      }
    } else if (type.is(Kind.BOOLEAN)) {
      throw mistake(
          left,
          "'%1$s' is a boolean, but '%2$s' is %3$s; write '%1$s' or '!%1$s'",
          left,
          right,
          other);
    } else if (type.is(Kind.ENUM) && Expressions.literal(right) instanceof String name) {
      ExpressionChecker.requireConstant(type, name, right);
    } else if (!type.is(Kind.TEXT) || !other.is(Kind.BOOLEAN)) {
      throw mistake(
          left,
          "cannot compare '%s' (%s) with '%s' (%s); compare values of the same type",
          left,
          type,
          right,
          other);
    }
  }

  private void checkCompatible(Type type, Expression right, Type other) {
    RuleAnalysis rule = expressions.rule();
    int line = ParsedPolicy.line(right);
    if (type.meaning() != null
        && other.meaning() != null
        && !type.meaning().equals(other.meaning())) {
      rule.warn(
          line,
          "compares the %s name '%s' with the %s name '%s'; compare names of the same kind",
          type.meaning(),
          source(comparison.left()),
          other.meaning(),
          source(right));
    }
    if (!comparison.isRelational()) {
      rule.refer(type.meaning(), right);
      namedBy(comparison.left()).ifPresent(kind -> rule.refer(kind, right));
      namedBy(right).ifPresent(kind -> rule.refer(kind, comparison.left()));
    } else if (type.is(Kind.TEXT)
        && other.is(Kind.TEXT)
        && type.meaning() == null
        && other.meaning() == null) {
      warnAboutTextOrder(right);
    }
  }

  /** Returns what a field of a fact, or a variable that is bound to one, names. */
  private Optional<NameKind> namedBy(Expression operand) {
    return FactField.of(operand, expressions.scope())
        .flatMap(field -> NameKind.of(field.owner(), field.name()));
  }

  /** Warns about {@code <} or {@code >} on strings, unless a literal shows which order is meant. */
  private void warnAboutTextOrder(Expression right) {
    RuleAnalysis rule = expressions.rule();
    int line = ParsedPolicy.line(right);
    Expression left = comparison.left();
    Object literal = Expressions.literal(Expressions.literal(right) == null ? left : right);
    String versions =
        "compareVersions( %s, %s ) %s 0"
            .formatted(source(left), source(right), comparison.operator());
    if (!(literal instanceof String text)) {
      rule.warn(
          line,
          "orders two strings, so the version 2.10.0 is less than 2.8.0; write number( %s ) %s"
              + " number( %s ) for numbers, %s for versions, or use compareTo for text",
          source(left),
          comparison.operator(),
          source(right),
          versions);
    } else if (text.matches("v?\\d+\\.\\d+([.-].*)?")) {
      rule.warn(
          line,
          "does not compare \"%s\" as a version; write %s, or a number without quotes",
          text,
          versions);
    } else if (Expressions.number(text) == null && text.matches("[+-]?[\\d.]*\\d\\s*[A-Za-z%]*")) {
      rule.warn(
          line,
          "compares alphabetically with \"%s\", which is not a number; write a number without a"
              + " unit or quotes",
          text);
    }
  }
}
