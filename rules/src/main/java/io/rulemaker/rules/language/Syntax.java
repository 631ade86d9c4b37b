package io.rulemaker.rules.language;

import java.util.List;
import java.util.stream.Stream;

/** The syntax tree of a policy file. Line numbers are 1-based. */
final class Syntax {
  private Syntax() {}

  record PolicyFile(String packageName, List<Import> imports, List<RuleText> rules) {}

  /** An import; the name ends in {@code .*} for a whole package. */
  record Import(String name, int line) {}

  /**
   * A parsed rule.
   *
   * @param conditions the conditions after {@code when}
   * @param conclusions the conclusions after {@code then}
   * @param ignored attributes that have no effect
   * @param on false if the rule is disabled with {@code enabled false}
   * @param endangers whether the rule declares that it may endanger data: {@code @EndangersData}
   * @param body the tokens of the conditions and conclusions, used to compare rules
   */
  record RuleText(
      String name,
      List<Condition> conditions,
      List<Conclusion> conclusions,
      List<Token> ignored,
      boolean on,
      boolean endangers,
      String body,
      int line) {

    /** Returns all patterns of the rule, including nested ones. */
    Stream<Pattern> patterns() {
      return Syntax.patterns(conditions);
    }
  }

  /** Returns all patterns in the conditions, including nested ones. */
  static Stream<Pattern> patterns(List<Condition> conditions) {
    return conditions.stream().flatMap(Syntax::patterns);
  }

  private static Stream<Pattern> patterns(Condition condition) {
    if (condition instanceof Group group) {
      return patterns(group.conditions());
    } else if (condition instanceof Accumulate accumulate) {
      return patterns(accumulate.source());
    }
    return condition instanceof Pattern pattern ? Stream.of(pattern) : Stream.empty();
  }

  /**
   * An {@code insertLogical( new … )} statement or, if {@code logical} is false, an {@code insert}
   * statement.
   */
  record Conclusion(New call, boolean logical, int line) {}

  sealed interface Condition {
    int line();
  }

  /**
   * Matches facts of a type that satisfy all constraints.
   *
   * @param binding the variable bound to the fact, or null
   * @param source the expression whose elements are matched instead of facts, or null
   */
  record Pattern(
      String binding, String type, List<Constraint> constraints, Expression source, int line)
      implements Condition {}

  /** One of the comma-separated parts of a pattern: a variable binding, a test, or both. */
  record Constraint(String binding, Expression bound, Expression test, int line) {}

  /** Conditions combined by a logical operator or quantifier. */
  record Group(Word word, List<Condition> conditions, int line) implements Condition {
    enum Word {
      AND,
      OR,
      NOT,
      EXISTS,
      FORALL
    }
  }

  /**
   * Applies aggregate functions to all matches of a condition.
   *
   * @param tests the constraints that the results must satisfy
   */
  record Accumulate(Condition source, List<Reduction> functions, List<Constraint> tests, int line)
      implements Condition {}

  /** An aggregate function over all matches; {@code argument} may be null. */
  record Reduction(String binding, String function, Expression argument, int line) {}

  /** An expression that must hold. */
  record Test(Expression expression, int line) implements Condition {}

  sealed interface Expression {
    int line();
  }

  /** A string, number, boolean or null literal. */
  record Literal(Object value, int line) implements Expression {}

  /** An unqualified identifier. */
  record Name(String name, int line) implements Expression {}

  /** A member access: {@code of.name}. */
  record Member(Expression of, String name, int line) implements Expression {}

  /** An element access: {@code of[key]}. */
  record Element(Expression of, Expression key, int line) implements Expression {}

  /**
   * A call: {@code of.name( arguments )}. The receiver {@code of} is null for an unqualified
   * function.
   */
  record Call(Expression of, String name, List<Expression> arguments, int line)
      implements Expression {}

  /** A constructor call: {@code new type( arguments )}. */
  record New(String type, List<Expression> arguments, int line) implements Expression {}

  /**
   * A unary operation: {@code !of}, {@code -of}, or the internal {@code untrue}, which holds if its
   * operand is false or missing.
   */
  record Unary(String operator, Expression of, int line) implements Expression {}

  record Binary(String operator, Expression left, Expression right, int line)
      implements Expression {}

  /** A conditional expression: {@code condition ? yes : no}. */
  record Choice(Expression condition, Expression yes, Expression no, int line)
      implements Expression {}

  /** The value list {@code ( a, b, c )} after {@code in}. */
  record Values(List<Expression> values, int line) implements Expression {}

  /** A cast: {@code (type) of}. */
  record Cast(String type, Expression of, int line) implements Expression {}
}
