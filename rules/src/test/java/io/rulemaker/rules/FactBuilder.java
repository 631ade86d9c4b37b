package io.rulemaker.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Creates a fact by naming its flags that are true. All other flags are false. */
public final class FactBuilder<F extends Record> {
  private final Class<F> type;
  private final Class<?>[] types;
  private final Object[] values;

  private FactBuilder(Class<F> type, Object[] others) {
    this.type = type;
    types =
        Stream.of(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    assertEquals(Stream.of(types).filter(each -> each != boolean.class).count(), others.length);
    Iterator<Object> next = Arrays.asList(others).iterator();
    values =
        Stream.of(types).map(each -> each == boolean.class ? Boolean.FALSE : next.next()).toArray();
  }

  /** Begins a fact with the values of all its components that are not booleans, in order. */
  public static <F extends Record> FactBuilder<F> fact(Class<F> type, Object... others) {
    return new FactBuilder<>(type, others);
  }

  /** Sets the flag that an accessor returns. It must not be true yet. */
  public FactBuilder<F> set(Predicate<F> accessor, boolean value) {
    assertFalse(accessor.test(build()), "the flag is already set");
    for (int i = 0; i < values.length; i++) {
      if (Boolean.FALSE.equals(values[i])) {
        values[i] = true;
        boolean found = accessor.test(build());
        values[i] = found && value;
        if (found) {
          return this;
        }
      }
    }
    throw new IllegalArgumentException("expected the accessor of a flag of " + type);
  }

  /** Returns the fact for which the given accessors return true. */
  @SafeVarargs
  public final F with(Predicate<F>... accessors) {
    for (Predicate<F> accessor : accessors) {
      set(accessor, true);
    }
    return build();
  }

  public F build() {
    try {
      return type.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot create " + type, e);
    }
  }
}
