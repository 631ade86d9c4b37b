package io.rulemaker.rules.check;

import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What the checker knows about the type of a value.
 *
 * @param raw the class; {@code Number} for all numeric types, {@code Object} if the type is unknown
 *     or declared in the policy
 * @param declared the type's declaration in the policy, or null
 * @param meaning {@code node} for a node name, {@code resource} for a resource name, otherwise null
 */
record Type(Class<?> raw, DeclaredType declared, String meaning) {
  static final Type TEXT = of(String.class);
  static final Type NUMBER = of(Number.class);
  static final Type BOOLEAN = of(Boolean.class);
  static final Type UNKNOWN = of(Object.class);
  static final Type NULL = of(Void.class);

  /** The categories of types. Values of different known categories are incompatible. */
  enum Kind {
    TEXT,
    NUMBER,
    BOOLEAN,
    LIST,
    MAP,
    ENUM,
    FACT,
    NULL,
    UNKNOWN
  }

  static Type of(Class<?> raw) {
    if (raw == char.class || raw == void.class) {
      return new Type(Object.class, null, null);
    }
    if (raw == boolean.class) {
      return new Type(Boolean.class, null, null);
    }
    boolean numeric = raw.isPrimitive() || Number.class.isAssignableFrom(raw);
    return new Type(numeric ? Number.class : raw, null, null);
  }

  static Type of(DeclaredType declared) {
    return new Type(Object.class, declared, null);
  }

  Kind kind() {
    if (raw.isEnum() || declared != null && declared.isEnum()) {
      return Kind.ENUM;
    } else if (raw.isRecord() || declared != null) {
      return Kind.FACT;
    } else if (raw == String.class || raw == CharSequence.class) {
      return Kind.TEXT;
    } else if (raw == Number.class) {
      return Kind.NUMBER;
    } else if (raw == Boolean.class) {
      return Kind.BOOLEAN;
    } else if (Collection.class.isAssignableFrom(raw)) {
      return Kind.LIST;
    } else if (Map.class.isAssignableFrom(raw)) {
      return Kind.MAP;
    }
    return raw == Void.class ? Kind.NULL : Kind.UNKNOWN;
  }

  boolean is(Kind kind) {
    return kind() == kind;
  }

  /** Returns the simple name. */
  String name() {
    return declared != null ? declared.name() : raw.getSimpleName();
  }

  /** Returns false only if a value of this type can never be used as the expected type. */
  boolean fits(Type expected) {
    if (is(Kind.UNKNOWN) || is(Kind.NULL) || expected.is(Kind.UNKNOWN)) {
      return true;
    }
    if (declared != null && expected.declared != null) {
      return declared.isA(expected.declared) || expected.declared.isA(declared);
    }
    return kind() == expected.kind() && (raw == expected.raw || !is(Kind.ENUM) && !is(Kind.FACT));
  }

  /** Returns whether all members are known, so that an unknown member is a mistake. */
  boolean isClosed() {
    return declared != null ? declared.isClosed() : raw.isRecord() || raw.isEnum() || is(Kind.TEXT);
  }

  /** Returns the names of the fields of a record or a declared type, in declaration order. */
  List<String> fields() {
    if (declared != null) {
      return List.copyOf(declared.fields().keySet());
    }
    return raw.isRecord()
        ? Arrays.stream(raw.getRecordComponents()).map(RecordComponent::getName).toList()
        : List.of();
  }

  /** Returns the type of a field or of a property such as {@code size}; null if there is none. */
  Type field(String name) {
    if (declared != null && declared.fields().containsKey(name)) {
      return declared.fields().get(name);
    }
    String suffix = Character.toUpperCase(name.charAt(0)) + name.substring(1);
    boolean property = !suffix.equals(name);
    return Arrays.stream((declared != null && declared.isEnum() ? Enum.class : raw).getMethods())
        .filter(method -> method.getParameterCount() == 0)
        .filter(
            method ->
                method.getName().equals(name)
                    || property
                        && List.of("get" + suffix, "is" + suffix).contains(method.getName()))
        .findFirst()
        .map(method -> of(method.getReturnType()))
        .map(type -> new Type(type.raw, null, Vocabulary.meaning(raw, name)))
        .orElse(null);
  }

  /** Returns the constants of an enum, without initializing it. */
  List<String> constants() {
    if (declared != null) {
      return declared.constants();
    }
    return Arrays.stream(raw.getFields())
        .filter(Field::isEnumConstant)
        .map(Field::getName)
        .toList();
  }

  /** Returns the type for use in a sentence, such as "a string". */
  @Override
  public String toString() {
    return switch (kind()) {
      case TEXT -> "a string";
      case NUMBER, BOOLEAN, LIST, MAP -> "a " + kind().name().toLowerCase(Locale.ROOT);
      case NULL -> "null";
      case UNKNOWN -> "a value";
      case ENUM, FACT -> "a " + name();
    };
  }
}
