package io.rulemaker.cib.value;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.Limit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Validates record fields. Field values are untrusted, because they may come from other versions,
 * other programs, agents or attackers. An invalid value is rejected when the record is created,
 * with a one-line message that names the field. Code that receives a record can therefore assume
 * that it is valid.
 */
public final class Require {
  /**
   * The maximum length in bytes of a string passed to a process. Linux allows 128 KiB per
   * environment string, including the name and terminator.
   */
  public static final int MAX_PROCESS_STRING_BYTES = Limit.VALUE.max();

  /**
   * The highest valid leader term. At one election per second, reaching it would take millions of
   * years.
   */
  private static final long MAX_VALID_TERM = 1L << 50;

  /** The maximum length of a name, in characters. */
  private static final int MAX_NAME_LENGTH = 1024;

  /** Thrown if a field has an invalid value. The message is a single line for the user. */
  public static final class InvalidFieldException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public InvalidFieldException(String message) {
      super(message);
    }

    public InvalidFieldException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  private Require() {}

  /** Requires a value that is not null. */
  public static <T> T present(T value, String field) {
    if (value == null) {
      throw new InvalidFieldException(field + " is missing");
    }
    return value;
  }

  /** Requires a valid name, such as a node name: a single non-blank line. */
  public static String name(String value, String field) {
    present(value, field);
    if (value.isBlank()
        || value.length() > MAX_NAME_LENGTH
        || value.chars().anyMatch(Character::isISOControl)) {
      throw new InvalidFieldException(
          "invalid " + field + " '" + abbreviate(value) + "': expected a single non-empty line");
    }
    return value;
  }

  /** Requires a valid name or null. */
  public static String nameOrNull(String value, String field) {
    return value == null ? null : name(value, field);
  }

  /** Requires null or a string that is short enough to be passed in an environment variable. */
  public static String textOrNull(String value, String field) {
    if (value != null && !fitsProcessLimit(value)) {
      throw new InvalidFieldException(
          "%s '%s': %s".formatted(field, abbreviate(value), Limit.VALUE.refusal()));
    }
    return value;
  }

  /** Returns whether a string is short enough to be passed to a process. */
  public static boolean fitsProcessLimit(String text) {
    return text.length() <= MAX_PROCESS_STRING_BYTES / 3
        || text.getBytes(StandardCharsets.UTF_8).length <= MAX_PROCESS_STRING_BYTES;
  }

  /** Requires a number that is not negative. */
  public static long nonNegative(long value, String field) {
    if (value < 0) {
      throw new InvalidFieldException(field + " '" + value + "' is negative");
    }
    return value;
  }

  /**
   * Requires a leader term between 0 and {@link #MAX_VALID_TERM}. An excessive value would leave no
   * higher term for future elections.
   */
  public static long term(long value, String field) {
    if (value > MAX_VALID_TERM) {
      throw new InvalidFieldException(field + " '" + value + "' exceeds " + MAX_VALID_TERM);
    }
    return nonNegative(value, field);
  }

  /** Requires a CIB that has a configuration section. */
  public static Element document(Element value, String field) {
    if (!present(value, field).is("cib") || value.child("configuration") == null) {
      throw new InvalidFieldException(field + " is not a <cib> with a <configuration>");
    }
    return value;
  }

  /** Returns an immutable copy of a list. Throws if the list or any entry is null. */
  public static <T> List<T> all(List<T> values, String field) {
    for (T value : present(values, field)) {
      if (value == null) { // Names the field only on failure.
        present(value, "an entry of " + field);
      }
    }
    return List.copyOf(values);
  }

  /** Like {@link #all(List, String)}, but for an optional field, or one that stored data lacks. */
  public static <T> List<T> copyOrEmpty(List<T> values, String field) {
    return values == null ? List.of() : all(values, field);
  }

  /** Returns an immutable copy of a map. Throws if the map or any key or value is null. */
  public static <V> Map<String, V> all(Map<String, V> values, String field) {
    for (Map.Entry<String, V> entry : present(values, field).entrySet()) {
      if (entry.getKey() == null || entry.getValue() == null) { // Names the field only on failure.
        present(entry.getKey(), "a name in " + field);
        present(entry.getValue(), "'" + entry.getKey() + "' of " + field);
      }
    }
    return Map.copyOf(values);
  }

  /** Truncates a string and replaces its control characters, for use in error messages. */
  private static String abbreviate(String text) {
    String line = text.replaceAll("\\p{Cntrl}", "?");
    return line.length() > 60 ? line.substring(0, 60) + "…" : line;
  }
}
