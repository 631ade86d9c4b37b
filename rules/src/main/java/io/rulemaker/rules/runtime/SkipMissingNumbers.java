package io.rulemaker.rules.runtime;

import java.io.NotSerializableException;
import java.io.ObjectInput;
import java.io.ObjectOutput;
import java.io.Serializable;
import org.drools.core.base.accumulators.AverageAccumulateFunction;
import org.drools.core.base.accumulators.NumericMaxAccumulateFunction;
import org.drools.core.base.accumulators.NumericMinAccumulateFunction;
import org.drools.core.base.accumulators.SumAccumulateFunction;
import org.kie.api.runtime.rule.AccumulateFunction;

/**
 * Wraps a numeric accumulate function. It converts strings to numbers and ignores missing numbers,
 * because a single NaN would make the result NaN.
 */
@SuppressWarnings("serial")
public abstract class SkipMissingNumbers implements AccumulateFunction<Serializable> {
  private final AccumulateFunction<Serializable> function;

  @SuppressWarnings("unchecked") // The function receives only the contexts that it has created.
  private SkipMissingNumbers(AccumulateFunction<?> function) {
    this.function = (AccumulateFunction<Serializable>) function;
  }

  /** The function {@code sum} for decimal numbers. */
  public static final class Sum extends SkipMissingNumbers {
    public Sum() {
      super(new SumAccumulateFunction());
    }
  }

  /** The function {@code average} for decimal numbers. */
  public static final class Average extends SkipMissingNumbers {
    public Average() {
      super(new AverageAccumulateFunction());
    }
  }

  /** The function {@code min} for decimal numbers. */
  public static final class Min extends SkipMissingNumbers {
    public Min() {
      super(new NumericMinAccumulateFunction());
    }
  }

  /** The function {@code max} for decimal numbers. */
  public static final class Max extends SkipMissingNumbers {
    public Max() {
      super(new NumericMaxAccumulateFunction());
    }
  }

  private static Object numeric(Object value) {
    return value instanceof String ? Numbers.number(value) : value;
  }

  @Override
  public Serializable createContext() {
    return function.createContext();
  }

  @Override
  public void init(Serializable context) throws Exception {
    function.init(context);
  }

  @Override
  public void accumulate(Serializable context, Object value) {
    if (!Comparisons.isMissingNumber(numeric(value))) {
      function.accumulate(context, numeric(value));
    }
  }

  @Override
  public void reverse(Serializable context, Object value) throws Exception {
    if (!Comparisons.isMissingNumber(numeric(value))) {
      function.reverse(context, numeric(value));
    }
  }

  @Override
  public boolean tryReverse(Serializable context, Object value) {
    return Comparisons.isMissingNumber(numeric(value))
        || function.tryReverse(context, numeric(value));
  }

  @Override
  public Object getResult(Serializable context) throws Exception {
    return function.getResult(context) instanceof Number result ? result.doubleValue() : null;
  }

  @Override
  public boolean supportsReverse() {
    return function.supportsReverse();
  }

  @Override
  public Class<?> getResultType() {
    return Double.class; // Java has no arithmetic on Number, the type of min and max in Drools.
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
