package io.rulemaker.rules.language;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.IllegalFormatException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The functions that a policy may call. Each is pure and runs in bounded time. A function returns a
 * missing value (null) if a typed argument is missing.
 */
final class Functions {
  /** Evaluates a function. For a method, the first argument is the receiver. */
  interface Body {
    Object of(Object[] arguments);
  }

  /**
   * The signature and implementation of a function.
   *
   * @param parameters one letter per parameter: t for text, n for number, b for boolean, l for
   *     list, m for map, o for any type; a trailing * accepts any number of further arguments of
   *     any type
   */
  record Function(String parameters, Type result, Body body) {
    /** Returns the type of the parameter at the given index, or null if there is none. */
    Type parameter(int place) {
      if (place >= parameters.length()) {
        return parameters.endsWith("*") ? Type.ANY : null;
      }
      return switch (parameters.charAt(place)) {
        case 't' -> Type.TEXT;
        case 'n' -> Type.NUMBER;
        case 'b' -> Type.BOOLEAN;
        case 'l' -> Type.LIST;
        case 'm' -> Type.MAP;
        default -> Type.ANY;
      };
    }

    boolean takes(int arguments) {
      return parameters.endsWith("*")
          ? arguments >= parameters.length() - 1
          : arguments == parameters.length();
    }

    Object call(Object[] arguments) {
      for (int i = 0; i < arguments.length; i++) {
        if (arguments[i] == null && parameter(i) != Type.ANY) {
          return null;
        }
      }
      Object result = body.of(arguments);
      return result instanceof String text ? PolicyStrings.bounded(text) : result;
    }
  }

  private static final Map<String, List<Function>> ALL = new HashMap<>();

  static {
    numbers();
    texts();
    collections();
  }

  private Functions() {}

  private static void add(String name, String parameters, Type result, Body body) {
    ALL.computeIfAbsent(name, key -> new ArrayList<>()).add(new Function(parameters, result, body));
  }

  /** Returns the overloads of a function such as {@code Math.max} or {@code text.startsWith}. */
  static List<Function> named(String name) {
    return ALL.getOrDefault(name, List.of());
  }

  /** Returns the function names that start with a prefix, with the prefix removed. */
  static List<String> names(String prefix) {
    return ALL.keySet().stream()
        .filter(name -> name.startsWith(prefix))
        .map(name -> name.substring(prefix.length()))
        .sorted()
        .toList();
  }

  private static void numbers() {
    add("number", "o", Type.NUMBER, a -> Numbers.of(a[0]));
    add("number", "on", Type.NUMBER, a -> Numbers.of(a[0]) == null ? a[1] : Numbers.of(a[0]));
    add("Math.min", "nn", Type.NUMBER, a -> Numbers.compare(n(a, 0), n(a, 1)) <= 0 ? a[0] : a[1]);
    add("Math.max", "nn", Type.NUMBER, a -> Numbers.compare(n(a, 0), n(a, 1)) >= 0 ? a[0] : a[1]);
    add(
        "Math.abs",
        "n",
        Type.NUMBER,
        a -> Numbers.compare(n(a, 0), 0) < 0 ? Numbers.negate(n(a, 0)) : a[0]);
    add("Math.round", "n", Type.NUMBER, a -> Math.round(n(a, 0).doubleValue()));
    add("Math.floor", "n", Type.NUMBER, a -> Math.floor(n(a, 0).doubleValue()));
    add("Math.ceil", "n", Type.NUMBER, a -> Math.ceil(n(a, 0).doubleValue()));
    add("Math.sqrt", "n", Type.NUMBER, a -> Math.sqrt(n(a, 0).doubleValue()));
    add("Math.signum", "n", Type.NUMBER, a -> Math.signum(n(a, 0).doubleValue()));
    add("Math.pow", "nn", Type.NUMBER, a -> Math.pow(n(a, 0).doubleValue(), n(a, 1).doubleValue()));
    add("Math.log", "n", Type.NUMBER, a -> Math.log(n(a, 0).doubleValue()));
    add("Math.log10", "n", Type.NUMBER, a -> Math.log10(n(a, 0).doubleValue()));
    add("Math.floorMod", "nn", Type.NUMBER, a -> Math.floorMod(whole(a, 0), divisor(a)));
    add("Math.floorDiv", "nn", Type.NUMBER, a -> Math.floorDiv(whole(a, 0), divisor(a)));
    for (String parse :
        List.of("Integer.parseInt", "Integer.valueOf", "Long.parseLong", "Long.valueOf")) {
      add(parse, "o", Type.NUMBER, a -> parsed(a[0], true));
    }
    for (String parse :
        List.of("Double.parseDouble", "Double.valueOf", "Float.parseFloat", "Float.valueOf")) {
      add(parse, "o", Type.NUMBER, a -> parsed(a[0], false));
    }
    add("Boolean.parseBoolean", "t", Type.BOOLEAN, a -> Boolean.parseBoolean(t(a, 0)));
    add("Boolean.valueOf", "o", Type.BOOLEAN, a -> Boolean.parseBoolean(String.valueOf(a[0])));
    for (String type : List.of("Integer", "Long", "Double")) {
      add(type + ".toString", "n", Type.TEXT, a -> a[0].toString());
      add(type + ".compare", "nn", Type.NUMBER, a -> (long) Numbers.compare(n(a, 0), n(a, 1)));
    }
    add("number.intValue", "n", Type.NUMBER, a -> n(a, 0).longValue());
    add("number.longValue", "n", Type.NUMBER, a -> n(a, 0).longValue());
    add("number.doubleValue", "n", Type.NUMBER, a -> n(a, 0).doubleValue());
  }

  private static void texts() {
    add("text.length", "t", Type.NUMBER, a -> (long) t(a, 0).length());
    add("text.isEmpty", "t", Type.BOOLEAN, a -> t(a, 0).isEmpty());
    add("text.isBlank", "t", Type.BOOLEAN, a -> t(a, 0).isBlank());
    add("text.startsWith", "tt", Type.BOOLEAN, a -> t(a, 0).startsWith(t(a, 1)));
    add("text.endsWith", "tt", Type.BOOLEAN, a -> t(a, 0).endsWith(t(a, 1)));
    add("text.contains", "tt", Type.BOOLEAN, a -> t(a, 0).contains(t(a, 1)));
    add("text.equalsIgnoreCase", "tt", Type.BOOLEAN, a -> t(a, 0).equalsIgnoreCase(t(a, 1)));
    add("text.compareTo", "tt", Type.NUMBER, a -> (long) t(a, 0).compareTo(t(a, 1)));
    add(
        "text.matches",
        "tt",
        Type.BOOLEAN,
        a -> PolicyStrings.matches(t(a, 0), PolicyStrings.pattern(t(a, 1))));
    add("text.toLowerCase", "t", Type.TEXT, a -> t(a, 0).toLowerCase(Locale.ROOT));
    add("text.toUpperCase", "t", Type.TEXT, a -> t(a, 0).toUpperCase(Locale.ROOT));
    add("text.trim", "t", Type.TEXT, a -> t(a, 0).strip());
    add("text.strip", "t", Type.TEXT, a -> t(a, 0).strip());
    add("text.concat", "tt", Type.TEXT, a -> t(a, 0) + t(a, 1));
    add("text.indexOf", "tt", Type.NUMBER, a -> (long) t(a, 0).indexOf(t(a, 1)));
    add("text.lastIndexOf", "tt", Type.NUMBER, a -> (long) t(a, 0).lastIndexOf(t(a, 1)));
    add("text.charAt", "tn", Type.TEXT, a -> part(t(a, 0), whole(a, 1), whole(a, 1) + 1));
    add("text.substring", "tn", Type.TEXT, a -> part(t(a, 0), whole(a, 1), t(a, 0).length()));
    add("text.substring", "tnn", Type.TEXT, a -> part(t(a, 0), whole(a, 1), whole(a, 2)));
    add("text.replace", "ttt", Type.TEXT, a -> replaced(t(a, 0), t(a, 1), t(a, 2)));
    add("text.split", "tt", Type.LIST, a -> split(t(a, 0), t(a, 1)));
    add("String.valueOf", "o", Type.TEXT, a -> PolicyStrings.of(a[0]));
    add("String.format", "t*", Type.TEXT, Functions::format);
    add("text.formatted", "t*", Type.TEXT, Functions::format);
    add("any.toString", "o", Type.TEXT, a -> PolicyStrings.of(a[0]));
    add("any.hashCode", "o", Type.NUMBER, a -> (long) PolicyStrings.of(a[0]).hashCode());
    add("any.name", "o", Type.TEXT, a -> PolicyStrings.of(a[0]));
  }

  private static void collections() {
    add("List.of", "*", Type.LIST, a -> List.copyOf(Arrays.asList(present(a))));
    add("Arrays.asList", "*", Type.LIST, a -> List.copyOf(Arrays.asList(present(a))));
    add("Set.of", "*", Type.LIST, a -> Arrays.stream(present(a)).distinct().toList());
    add("Map.of", "*", Type.MAP, Functions::map);
    add("list.size", "l", Type.NUMBER, a -> (long) ((Collection<?>) a[0]).size());
    add("list.isEmpty", "l", Type.BOOLEAN, a -> ((Collection<?>) a[0]).isEmpty());
    add("list.contains", "lo", Type.BOOLEAN, a -> contains(a[0], a[1]));
    add("list.get", "ln", Type.ANY, a -> element(a[0], a[1]));
    add("map.size", "m", Type.NUMBER, a -> (long) ((Map<?, ?>) a[0]).size());
    add("map.isEmpty", "m", Type.BOOLEAN, a -> ((Map<?, ?>) a[0]).isEmpty());
    add("map.containsKey", "mo", Type.BOOLEAN, a -> contains(a[0], a[1]));
    add("map.get", "mo", Type.ANY, a -> element(a[0], a[1]));
    add(
        "map.getOrDefault",
        "moo",
        Type.ANY,
        a -> element(a[0], a[1]) == null ? a[2] : element(a[0], a[1]));
    add("map.keySet", "m", Type.LIST, a -> List.copyOf(((Map<?, ?>) a[0]).keySet()));
    add("map.values", "m", Type.LIST, a -> List.copyOf(((Map<?, ?>) a[0]).values()));
  }

  private static Number n(Object[] arguments, int place) {
    return (Number) arguments[place];
  }

  private static String t(Object[] arguments, int place) {
    return (String) arguments[place];
  }

  private static long whole(Object[] arguments, int place) {
    return n(arguments, place).longValue();
  }

  private static long divisor(Object[] arguments) {
    if (whole(arguments, 1) == 0) {
      throw new EvaluationException("division by zero; check the divisor in an earlier condition");
    }
    return whole(arguments, 1);
  }

  private static Number parsed(Object value, boolean whole) {
    Number number = Numbers.of(value);
    if (value != null && (number == null || whole && !Numbers.whole(number))) {
      throw new EvaluationException(
          "'%s' is not a valid %snumber; use number( … ), which never fails"
              .formatted(PolicyStrings.abbreviate(String.valueOf(value)), whole ? "whole " : ""));
    }
    return number;
  }

  private static String part(String text, long start, long end) {
    if (start < 0 || end > text.length() || start > end) {
      throw new EvaluationException(
          "range %s to %s is out of bounds for '%s'; check the length in an earlier condition"
              .formatted(start, end, PolicyStrings.abbreviate(text)));
    }
    return text.substring((int) start, (int) end);
  }

  private static String replaced(String text, String old, String by) {
    if ((text.length() + 1L) * (by.length() + 1L) > 100L * PolicyStrings.MAX_LENGTH) {
      throw PolicyStrings.tooLong();
    }
    return text.replace(old, by);
  }

  private static List<String> split(String text, String separator) {
    return PolicyStrings.split(text, PolicyStrings.pattern(separator));
  }

  private static String format(Object[] arguments) {
    String format = t(arguments, 0);
    if (!format.matches("(?:[^%]|%%|%[-+ 0,]?\\d{0,2}(?:\\.\\d{1,2})?[sdfn])*+")) {
      throw new EvaluationException(
          "unsupported format '" + PolicyStrings.abbreviate(format) + "'; use %s, %d or %.1f");
    }
    try {
      Object[] values =
          Arrays.stream(arguments)
              .skip(1)
              .map(value -> value instanceof Number ? value : PolicyStrings.of(value))
              .toArray();
      return String.format(Locale.ROOT, format, values);
    } catch (IllegalFormatException e) {
      throw new EvaluationException(
          "format '" + PolicyStrings.abbreviate(format) + "' does not match its arguments; use %s");
    }
  }

  private static Object[] present(Object[] values) {
    return Arrays.stream(values).filter(value -> value != null).toArray();
  }

  private static Object map(Object[] arguments) {
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int i = 0; i + 1 < arguments.length; i += 2) {
      if (arguments[i] == null || arguments[i + 1] == null) {
        return null;
      }
      map.put(arguments[i], arguments[i + 1]);
    }
    return map;
  }

  /** Returns a list element by index or a map value by key, or null if there is none. */
  static Object element(Object of, Object key) {
    if (of instanceof Map<?, ?> map) {
      return key == null ? null : map.get(key);
    }
    if (of instanceof List<?> list && key instanceof Number at) {
      return at.longValue() >= 0 && at.longValue() < list.size() ? list.get(at.intValue()) : null;
    }
    return null;
  }

  /** Returns whether {@code of} contains {@code part} as a substring, list element or map key. */
  static boolean contains(Object of, Object part) {
    if (of instanceof Map<?, ?> map) {
      return contains(map.keySet(), part);
    }
    if (of instanceof Collection<?> list) {
      EvaluationBudget.step(1 + list.size() / 10);
      return list.stream().anyMatch(element -> same(element, part));
    }
    return of != null && part != null && PolicyStrings.of(of).contains(PolicyStrings.of(part));
  }

  /** Returns whether two values are equal; numbers are compared by value. */
  static boolean same(Object a, Object b) {
    return a instanceof Number x && b instanceof Number y
        ? Numbers.compare(x, y) == 0
        : Objects.equals(a, b);
  }

  /** Applies an aggregate function to the values of all matches; null if there is no result. */
  static Object reduce(String function, List<Object> values) {
    List<Object> present = values.stream().filter(value -> value != null).toList();
    List<Number> numbers =
        function.equals("sum") || function.equals("average")
            ? present.stream().map(Numbers::of).filter(value -> value != null).toList()
            : List.of();
    return switch (function) {
      case "count" -> (long) present.size();
      case "sum" -> numbers.stream().reduce(0L, Numbers::add);
      case "average" ->
          numbers.isEmpty()
              ? null
              : numbers.stream().mapToDouble(Number::doubleValue).sum() / numbers.size();
      case "min" -> present.stream().min(Functions::compare).orElse(null);
      case "max" -> present.stream().max(Functions::compare).orElse(null);
      case "collectSet" -> present.stream().distinct().toList();
      default -> present;
    };
  }

  /** The aggregate functions available in {@code accumulate}. */
  static final Set<String> AGGREGATE_FUNCTIONS =
      Set.of("count", "sum", "average", "min", "max", "collectList", "collectSet");

  /** Compares numbers by value and all other values as strings. */
  static int compare(Object a, Object b) {
    return a instanceof Number x && b instanceof Number y
        ? Numbers.compare(x, y)
        : PolicyStrings.of(a).compareTo(PolicyStrings.of(b));
  }
}
