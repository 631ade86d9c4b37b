package io.rulemaker.rules.language;

import org.drools.model.Binding;
import org.drools.model.Variable;
import org.drools.model.functions.Function1;
import org.drools.model.view.BindViewItem1;

/** Binds the facts of one {@code accumulate} match to a single value: an array of the facts. */
record RowBinding(Variable<Object[]> row, Variable<?>[] facts) implements Binding {
  /** Creates a binding. The engine requires {@code BindViewItem1} if there is only one fact. */
  static Binding of(Variable<Object[]> row, Variable<?>[] facts) {
    return facts.length == 1
        ? new BindViewItem1<>(row, fact -> new Object[] {fact}, facts[0], null, null)
        : new RowBinding(row, facts);
  }

  @Override
  public Variable<?> getBoundVariable() {
    return row;
  }

  @Override
  public Function1<?, ?> getBindingFunction() {
    return fact -> new Object[] {fact};
  }

  @Override
  public Variable<?> getInputVariable() {
    return facts[facts.length - 1];
  }

  @Override
  public Variable<?>[] getInputVariables() {
    return facts;
  }

  @Override
  public String[] getReactOn() {
    return null;
  }

  @Override
  public String[] getWatchedProps() {
    return null;
  }

  @Override
  public Object eval(Object... values) {
    return values.clone();
  }
}
