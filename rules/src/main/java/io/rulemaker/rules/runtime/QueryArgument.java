package io.rulemaker.rules.runtime;

import java.util.Iterator;
import java.util.List;

/**
 * The source of a {@code from} that copies an argument of a query. It yields exactly one value,
 * even if that is a collection.
 */
public final class QueryArgument implements Iterable<Object> {
  private final List<Object> value;

  /**
   * Wraps a value.
   *
   * @param type the type of the parameter, which makes a value of another type a compile error
   * @throws NullPointerException if the value is null, which {@code from} would silently skip
   */
  public <T> QueryArgument(T value, Class<T> type) {
    this.value = List.<Object>of(type.cast(value));
  }

  @Override
  public Iterator<Object> iterator() {
    return value.iterator();
  }
}
