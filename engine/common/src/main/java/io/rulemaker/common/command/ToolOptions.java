package io.rulemaker.common.command;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Parses the options of a Pacemaker or Corosync tool as {@code getopt_long} does: {@code -Wr web},
 * {@code -W -rweb} and {@code --locate --resource=web} are equivalent.
 */
public final class ToolOptions {
  /** The long name that marks an option as accepted but ignored. */
  private static final String IGNORED = "-";

  private final Map<String, String> values = new LinkedHashMap<>();
  private final List<String> positional = new ArrayList<>();
  private final Map<String, Definition> known;

  /** Thrown when a command line cannot be parsed. */
  public static final class UsageException extends Exception {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
      super(message);
    }
  }

  /**
   * An option definition; {@code argument} is {@code -} for no argument, {@code :} for a required
   * one and {@code ?} for an optional one.
   */
  private record Definition(String name, char argument) {}

  private ToolOptions(Map<String, Definition> known) {
    this.known = known;
  }

  /**
   * Parses a command line that consists only of options.
   *
   * @param known the space-separated option definitions. Each has the form {@code x/long-name},
   *     followed by {@code :} for a required argument or {@code ?} for an optional one. Aliases
   *     follow the long name after commas, and {@code !} means that there is no short form. Several
   *     definitions may share a long name. Options whose first name is {@code -} are ignored.
   */
  public static ToolOptions parse(List<String> arguments, String known) throws UsageException {
    ToolOptions options = read(arguments, known);
    if (!options.positional.isEmpty()) {
      throw new UsageException("unexpected argument '" + options.positional.get(0) + "'");
    }
    return options;
  }

  /**
   * Rewrites a command line with long option names, each followed by its value. Non-option
   * arguments come last.
   *
   * @param known the option definitions, in the format of {@link #parse}
   */
  public static List<String> withLongNames(List<String> arguments, String known)
      throws UsageException {
    ToolOptions options = read(arguments, known);
    List<String> words = new ArrayList<>();
    options.values.forEach(
        (name, value) -> {
          words.add("--" + name);
          if (!value.isEmpty() || options.known.get("--" + name).argument() == ':') {
            words.add(value);
          }
        });
    words.addAll(options.positional);
    return words;
  }

  private static ToolOptions read(List<String> arguments, String known) throws UsageException {
    ToolOptions result = new ToolOptions(table(known));
    List<String> remaining = new ArrayList<>(arguments);
    while (!remaining.isEmpty()) {
      String word = remaining.remove(0);
      if (word.startsWith("--")) {
        result.parseLongOption(word, remaining);
      } else if (word.startsWith("-") && word.length() > 1) {
        result.parseShortOption(word, remaining);
      } else {
        result.positional.add(word);
      }
    }
    result.values.remove(IGNORED);
    return result;
  }

  private static Map<String, Definition> table(String known) {
    Map<String, Definition> options = new HashMap<>();
    for (String entry : known.split(" ")) {
      char last = entry.charAt(entry.length() - 1);
      char argument = last == ':' || last == '?' ? last : '-';
      String text = entry.substring(2, argument == '-' ? entry.length() : entry.length() - 1);
      String[] names = text.split(",");
      Definition option = new Definition(names[0], argument);
      options.put("-" + entry.charAt(0), option);
      for (String name : names) {
        options.put("--" + name, option);
      }
    }
    return options;
  }

  private void parseLongOption(String word, List<String> remaining) throws UsageException {
    int equals = word.indexOf('=');
    Definition option = find(equals < 0 ? word : word.substring(0, equals));
    if (equals >= 0) {
      values.put(option.name(), word.substring(equals + 1));
    } else {
      values.put(option.name(), argument(option, word, remaining));
    }
  }

  private void parseShortOption(String word, List<String> remaining) throws UsageException {
    for (int i = 1; i < word.length(); i++) {
      Definition option = find("-" + word.charAt(i));
      String rest = word.substring(i + 1);
      if (option.argument() == '-') {
        values.put(option.name(), "");
        continue;
      }
      values.put(option.name(), rest.isEmpty() ? argument(option, word, remaining) : rest);
      return;
    }
  }

  private Definition find(String name) throws UsageException {
    Definition option = known.get(name);
    if (option == null) {
      throw new UsageException(
          "option '" + name + "' is not supported by this compatibility command");
    }
    return option;
  }

  private static String argument(Definition option, String word, List<String> remaining)
      throws UsageException {
    boolean none =
        remaining.isEmpty() || option.argument() == '?' && remaining.get(0).startsWith("-");
    if (option.argument() == '-' || none && option.argument() == '?') {
      return "";
    }
    if (none) {
      throw new UsageException("option '" + word + "' requires a value");
    }
    return remaining.remove(0);
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  /** Returns the value of an option, or null if it was not given. */
  public String get(String name) {
    return values.get(name);
  }

  public String get(String name, String absent) {
    return values.getOrDefault(name, absent);
  }
}
