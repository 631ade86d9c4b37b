package io.rulemaker.rules.language;

import java.io.ObjectInput;
import java.io.ObjectOutput;
import java.util.ArrayList;
import java.util.List;
import org.kie.api.runtime.rule.AccumulateFunction;

/**
 * Collects the matches of an {@code accumulate}. The aggregate functions are applied to the
 * collected matches later.
 */
public final class RowAccumulator implements AccumulateFunction<ArrayList<Object[]>> {
  @Override
  public ArrayList<Object[]> createContext() {
    return new ArrayList<>();
  }

  @Override
  public void init(ArrayList<Object[]> rows) {
    rows.clear();
  }

  @Override
  public void accumulate(ArrayList<Object[]> rows, Object row) {
    rows.add((Object[]) row);
  }

  @Override
  public void reverse(ArrayList<Object[]> rows, Object row) {
    throw new UnsupportedOperationException("Accumulated rows cannot be retracted");
  }

  @Override
  public Object getResult(ArrayList<Object[]> rows) {
    return List.copyOf(rows);
  }

  @Override
  public boolean supportsReverse() {
    return false;
  }

  @Override
  public Class<?> getResultType() {
    return List.class;
  }

  @Override
  public void writeExternal(ObjectOutput out) {
    // The accumulator has no state to serialize.
  }

  @Override
  public void readExternal(ObjectInput in) {
    // The accumulator has no state to deserialize.
  }
}
