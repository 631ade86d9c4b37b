package io.rulemaker.cib;

import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A value that depends only on the content of an element. It is computed once for all copies of
 * that content, and discarded with the last of them. Keep each instance in a constant. Thread-safe.
 */
@NullMarked
public final class Derived<T> {
  private final Function<Element, T> function;

  /** The function receives a copy that has no parent, and must return an immutable value. */
  public Derived(Function<Element, T> function) {
    this.function = function;
  }

  @SuppressWarnings("unchecked") // Only this method stores values under this key.
  public T of(Element element) {
    Content content = element.content();
    T value = (T) content.recall(this);
    if (value == null) {
      value = function.apply(new Element(content));
      content.remember(this, value);
    }
    return value;
  }

  /**
   * Returns a value of a whole {@code configuration} that is combined from the values of its
   * entries, such as resources and constraints. After a change, only the changed entries are read.
   *
   * @param combination merges values; it is also applied to its own results
   */
  public static <T> Derived<T> fromEntries(
      Function<Element, T> ofEntry, Function<Stream<T>, T> combination) {
    return ofChildren(ofChildren(new Derived<>(ofEntry), combination), combination);
  }

  /** Returns a value that is combined from the values of an element's children. */
  public static <T> Derived<T> ofChildren(Derived<T> part, Function<Stream<T>, T> combination) {
    return new Derived<>(parent -> combination.apply(parent.children().stream().map(part::of)));
  }
}
