package io.rulemaker.rules.language;

import java.util.List;

/** The syntax tree of a policy file. Line numbers are 1-based. */
final class Syntax {
  private Syntax() {}

  /** A parsed policy file. */
  record PolicyFile(String packageName, List<Import> imports, List<RuleText> rules) {}

  /**
   * An import. {@code name} ends in {@code .*} for a whole package, and begins with {@code static }
   * for the constants of an enum.
   */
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
      int line) {}

  /**
   * An {@code insertLogical( new … )} statement, or an {@code insert} statement if {@code logical}
   * is false.
   */
  record Conclusion(New demand, boolean logical, int line) {}

  /** A condition of a rule. */
  sealed interface Condition permits Pattern, Group, Accumulate, Test {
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

  /** An expression with a value. */
  sealed interface Expression
      permits Literal, Name, Member, Element, Call, New, Unary, Binary, Choice, Values, Cast {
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

  /** A call: {@code of.name( arguments )}. {@code of} is null for an unqualified function. */
  record Call(Expression of, String name, List<Expression> arguments, int line)
      implements Expression {}

  /** A constructor call: {@code new type( arguments )}. */
  record New(String type, List<Expression> arguments, int line) implements Expression {}

  /** A unary operation: {@code !of} or {@code -of}. */
  record Unary(String operator, Expression of, int line) implements Expression {}

  /** A binary operation. */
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
