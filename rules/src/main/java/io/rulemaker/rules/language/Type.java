package io.rulemaker.rules.language;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The type of an expression.
 *
 * @param raw String, Number, Boolean, List, Map, an enum or record of the vocabulary, Object if the
 *     type is known only at run time, or Void for null
 * @param meaning {@code node} or {@code resource} if the value is a node or resource name,
 *     otherwise null
 */
record Type(Class<?> raw, String meaning) {
  static final Type TEXT = new Type(String.class, null);
  static final Type NUMBER = new Type(Number.class, null);
  static final Type BOOLEAN = new Type(Boolean.class, null);
  static final Type LIST = new Type(List.class, null);
  static final Type MAP = new Type(Map.class, null);
  static final Type ANY = new Type(Object.class, null);
  static final Type NULL = new Type(Void.class, null);

  /** Returns the expression type for a component or parameter of the given Java class. */
  static Type of(Class<?> raw, String meaning) {
    if (raw == boolean.class || raw == Boolean.class) {
      return BOOLEAN;
    }
    if (raw.isPrimitive() || Number.class.isAssignableFrom(raw)) {
      return NUMBER;
    }
    if (Collection.class.isAssignableFrom(raw)) {
      return LIST;
    }
    return Map.class.isAssignableFrom(raw) ? MAP : new Type(raw, meaning);
  }

  boolean is(Type other) {
    return raw == other.raw;
  }

  /** Returns whether a value of this type can be used where another type is expected. */
  boolean fits(Type expected) {
    return is(expected) || is(ANY) || expected.is(ANY);
  }

  @Override
  public String toString() {
    return switch (raw.getSimpleName()) {
      case "String", "Number", "Boolean", "List", "Map" ->
          "a " + raw.getSimpleName().toLowerCase(Locale.ROOT);
      case "Void" -> "null";
      case "Object" -> "a value";
      default -> "a " + raw.getSimpleName();
    };
  }
}
