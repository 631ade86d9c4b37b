package io.rulemaker.rules.language;

import java.util.ArrayList;
import java.util.List;
import org.drools.model.Variable;

/** The facts that one expression uses, in the order in which it receives them. */
final class Frame {
  private final List<Variable<?>> variables = new ArrayList<>();

  /** Returns the index of a fact, adding the fact on first use. */
  int place(Variable<?> variable) {
    int place = variables.indexOf(variable);
    if (place < 0) {
      place = variables.size();
      variables.add(variable);
    }
    return place;
  }

  Variable<?>[] variables() {
    return variables.toArray(new Variable<?>[0]);
  }
}
