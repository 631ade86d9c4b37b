package io.rulemaker.cli.live;

import static io.rulemaker.admin.common.AdminException.Kind.INVALID_ARGUMENT;

import io.rulemaker.admin.ValueSet;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.transport.identity.PublicNodeKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Parses durations, {@code NAME=VALUE} assignments and {@code NAME} queries in arguments. */
public final class Arguments {
  private Arguments() {}

  /**
   * Returns the arguments, or an empty list if they are null. Picocli passes null for a variadic
   * parameter that has no values.
   */
  static List<String> orEmpty(List<String> arguments) {
    return arguments == null ? List.of() : arguments;
  }

  /** Parses the value of an option as a positive duration in milliseconds. */
  public static long durationMs(String option, String text) {
    long ms = Durations.intervalMs(text);
    if (ms == 0) {
      throw INVALID_ARGUMENT.exception(
          "Invalid %s '%s': expected a duration such as 90s, 10m or PT1H.", option, text);
    }
    return ms;
  }

  /**
   * Parses {@code NAME=VALUE} arguments into a map. {@code NAME=} yields a null value, which
   * requests removal.
   */
  static Map<String, String> parse(List<String> arguments) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String argument : orEmpty(arguments)) {
      int equals = argument.indexOf('=');
      if (equals <= 0) {
        throw INVALID_ARGUMENT.exception("Invalid argument '%s': expected NAME=VALUE.", argument);
      }
      String value = argument.substring(equals + 1);
      values.put(argument.substring(0, equals), value.isEmpty() ? null : value);
    }
    return values;
  }

  static boolean assigns(List<String> arguments) {
    return orEmpty(arguments).stream().anyMatch(argument -> argument.indexOf('=') > 0);
  }

  /**
   * Sets values of a node or resource if any argument is {@code NAME=VALUE}; otherwise shows the
   * values.
   */
  static void showOrSet(ChangeSession session, ValueSet set, String owner, List<String> arguments) {
    if (assigns(arguments)) {
      session.apply(set.set(owner, parse(arguments)));
    } else {
      show(session, arguments, names -> session.admin().configuration().values(set, owner, names));
    }
  }

  /**
   * Shows the requested values. If exactly one is requested, prints it without its name, for use in
   * scripts.
   */
  static void show(
      LiveSession session, List<String> names, Function<List<String>, Map<String, String>> query) {
    Map<String, String> values = query.apply(orEmpty(names));
    boolean bare = orEmpty(names).size() == 1;
    session.output.show(
        values,
        () -> values.forEach((name, value) -> session.line(bare ? value : name + "=" + value)),
        () -> xml(values));
  }

  private static Element xml(Map<String, String> values) {
    Element list = new Element("attributes");
    values.forEach(
        (name, value) -> list.add(new Element("attribute").set("name", name).set("value", value)));
    return list;
  }

  /** Parses a public key that the operator has copied from another host. */
  public static PublicNodeKey publicKey(String text) {
    return PublicNodeKey.parse(text)
        .orElseThrow(
            () ->
                INVALID_ARGUMENT.exception(
                    "Invalid key '%s': expected the output of 'rulemaker cluster keys list --own'.",
                    text));
  }
}
