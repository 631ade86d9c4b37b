package io.rulemaker.rules.check;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A field that an expression reads.
 *
 * @param ofPattern whether the field belongs to the pattern that contains the expression
 */
@NullMarked
record FactField(Class<?> owner, String name, boolean ofPattern) {
  /** Returns the field that an operand names, or to which its variable is bound. */
  static Optional<FactField> of(Expression operand, Scope scope) {
    Expression plain = Expressions.unwrap(operand);
    if (plain instanceof FieldAccessExpr access) {
      return access
          .getScope()
          .findData(ParsedPolicy.TYPE)
          .map(owner -> new FactField(owner.raw(), access.getNameAsString(), false));
    }
    String name = Expressions.name(plain);
    if (name != null && scope.subject() != null && scope.subject().fields().contains(name)) {
      return Optional.of(new FactField(scope.subject().raw(), name, true));
    }
    return Optional.ofNullable(scope.get(name))
        .filter(variable -> variable.match() != null && variable.field() != null)
        .map(variable -> new FactField(variable.match().type().raw(), variable.field(), false));
  }
}
