package io.rulemaker.scheduler.status;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Interns frequently repeated values as small integers, numbered in order of first occurrence. */
final class ValueInterner<T> {
  private final Map<T, Integer> numbers = new HashMap<>();
  private final List<T> values = new ArrayList<>();

  /** Returns the number of a value, assigning a new one if necessary. */
  int of(T value) {
    return numbers.computeIfAbsent(
        value,
        absent -> {
          values.add(value);
          return values.size() - 1;
        });
  }

  T value(int number) {
    return values.get(number);
  }

  int size() {
    return values.size();
  }
}
