package io.rulemaker.rules.runtime;

import java.io.NotSerializableException;
import java.io.ObjectInput;
import java.io.ObjectOutput;
import java.io.Serializable;
import java.util.function.Supplier;
import org.kie.api.runtime.rule.AccumulateFunction;

/**
 * Wraps a numeric accumulate function. It converts strings to numbers and ignores missing numbers,
 * because a single NaN would make the result NaN.
 */
@SuppressWarnings("serial")
public final class SkipMissingNumbers<C extends Serializable> implements AccumulateFunction<C> {
  private final AccumulateFunction<C> function;

  private SkipMissingNumbers(AccumulateFunction<C> function) {
    this.function = function;
  }

  /** Returns a supplier of the given function that ignores missing numbers. */
  public static Supplier<Object> in(Supplier<Object> function) {
    return () -> new SkipMissingNumbers<>((AccumulateFunction<?>) function.get());
  }

  private static Object numeric(Object value) {
    return value instanceof String ? Numbers.number(value) : value;
  }

  @Override
  public C createContext() {
    return function.createContext();
  }

  @Override
  public void init(C context) throws Exception {
    function.init(context);
  }

  @Override
  public void accumulate(C context, Object value) {
    if (!Comparisons.isMissingNumber(numeric(value))) {
      function.accumulate(context, numeric(value));
    }
  }

  @Override
  public void reverse(C context, Object value) throws Exception {
    if (!Comparisons.isMissingNumber(numeric(value))) {
      function.reverse(context, numeric(value));
    }
  }

  @Override
  public boolean tryReverse(C context, Object value) {
    return Comparisons.isMissingNumber(numeric(value))
        || function.tryReverse(context, numeric(value));
  }

  @Override
  public Object getResult(C context) throws Exception {
    return function.getResult(context);
  }

  @Override
  public boolean supportsReverse() {
    return function.supportsReverse();
  }

  @Override
  public Class<?> getResultType() {
    return function.getResultType();
  }

  @Override
  public void writeExternal(ObjectOutput out) throws NotSerializableException {
    throw new NotSerializableException(getClass().getName());
  }

  @Override
  public void readExternal(ObjectInput in) throws NotSerializableException {
    throw new NotSerializableException(getClass().getName());
  }
}
