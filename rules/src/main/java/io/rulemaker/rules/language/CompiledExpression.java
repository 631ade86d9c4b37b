package io.rulemaker.rules.language;

/**
 * A compiled expression. Its value may be missing (null), for example when a non-numeric string is
 * converted to a number or a map lacks the key. Missing values propagate through enclosing
 * expressions, and a condition with a missing value does not hold.
 *
 * @param type the type of the value
 * @param body evaluates the expression
 */
record CompiledExpression(Type type, Body body) {
  /** Evaluates an expression on facts passed in the order defined by a {@link Frame}. */
  interface Body {
    Object of(Object[] facts);
  }

  static CompiledExpression constant(Type type, Object value) {
    return new CompiledExpression(type, facts -> value);
  }

  Object value(Object[] facts) {
    return body.of(facts);
  }
}
