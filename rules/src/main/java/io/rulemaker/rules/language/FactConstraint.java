package io.rulemaker.rules.language;

import org.drools.model.Constraint;
import org.drools.model.Variable;
import org.drools.model.constraints.AbstractSingleConstraint;
import org.drools.model.functions.Predicate1;
import org.drools.model.functions.Predicate2;
import org.drools.model.functions.Predicate3;
import org.drools.model.functions.Predicate4;
import org.drools.model.functions.Predicate5;
import org.drools.model.functions.PredicateInformation;
import org.drools.model.functions.PredicateN;
import org.drools.model.impl.ModelComponent;

/** Adapts a compiled expression to a rule engine constraint. */
final class FactConstraint extends AbstractSingleConstraint {
  private final Variable<?>[] variables;
  private final PredicateN predicate;

  /**
   * Creates a constraint.
   *
   * @param id identifies the constraint
   * @param variables the facts that it uses, in order
   */
  FactConstraint(String id, Variable<?>[] variables, PredicateN predicate) {
    super(id, PredicateInformation.EMPTY_PREDICATE_INFORMATION);
    this.variables = variables;
    this.predicate = predicate;
  }

  @Override
  public Variable<?>[] getVariables() {
    return variables;
  }

  @Override
  public PredicateN getPredicate() {
    return predicate;
  }

  @Override
  public Predicate1<?> getPredicate1() {
    return a -> predicate.test(a);
  }

  @Override
  public Predicate2<?, ?> getPredicate2() {
    return (a, b) -> predicate.test(a, b);
  }

  @Override
  public Predicate3<?, ?, ?> getPredicate3() {
    return (a, b, c) -> predicate.test(a, b, c);
  }

  @Override
  public Predicate4<?, ?, ?, ?> getPredicate4() {
    return (a, b, c, d) -> predicate.test(a, b, c, d);
  }

  @Override
  public Predicate5<?, ?, ?, ?, ?> getPredicate5() {
    return (a, b, c, d, e) -> predicate.test(a, b, c, d, e);
  }

  @Override
  public Constraint negate() {
    throw new UnsupportedOperationException("Negation must be part of the expression");
  }

  @Override
  public Constraint replaceVariable(Variable oldVariable, Variable newVariable) {
    throw new UnsupportedOperationException("The variables of an expression cannot be replaced");
  }

  @Override
  public boolean isEqualTo(ModelComponent other) {
    return this == other;
  }
}
