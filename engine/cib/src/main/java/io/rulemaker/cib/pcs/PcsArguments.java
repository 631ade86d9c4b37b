package io.rulemaker.cib.pcs;

import io.rulemaker.cib.edit.EditException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The arguments of a pcs command: options such as {@code --group G}, and positional words. */
final class PcsArguments {
  private static final Set<String> OPTIONS_WITH_VALUE =
      Set.of("--group", "--before", "--after", "--request-timeout");

  /** Options that control how pcs runs. They occur in scripts, and do not affect the result. */
  private static final Set<String> EXECUTION_OPTIONS =
      Set.of("--force", "--wait", "--request-timeout", "--debug", "--agent-validation");

  private final Map<String, String> options = new LinkedHashMap<>();
  private final Set<String> usedOptions = new HashSet<>(EXECUTION_OPTIONS);
  private final List<String> words = new ArrayList<>();
  private int at;

  PcsArguments(List<String> typed) throws EditException {
    for (int i = 0; i < typed.size(); i++) {
      String word = typed.get(i);
      int equals = word.indexOf('=');
      if (!word.startsWith("--")) {
        words.add(word);
      } else if (equals > 0) {
        options.put(word.substring(0, equals), word.substring(equals + 1));
      } else if (!OPTIONS_WITH_VALUE.contains(word)) {
        options.put(word, "");
      } else if (i + 1 < typed.size()) {
        options.put(word, typed.get(++i));
      } else {
        throw new EditException("option '" + word + "' requires a value");
      }
    }
  }

  /** Returns the value of an option, an empty string for a flag, or null if it was not given. */
  String option(String name) {
    usedOptions.add(name);
    return options.get(name);
  }

  boolean has() {
    return at < words.size();
  }

  /** Returns the next word without consuming it, or an empty string if there are no more words. */
  String peek() {
    return has() ? words.get(at) : "";
  }

  String next(String what) throws EditException {
    if (!has()) {
      throw new EditException(what + " is missing after '" + String.join(" ", words) + "'");
    }
    return words.get(at++);
  }

  /** Consumes the next word if it is one of the given words, and returns whether it did. */
  boolean take(String... wanted) {
    boolean matches = has() && List.of(wanted).contains(peek());
    at += matches ? 1 : 0;
    return matches;
  }

  /** Returns whether the next word is {@code NAME=VALUE}. */
  boolean atPair() {
    int equals = peek().indexOf('=');
    // A word with a space before '=' is a rule expression, not a pair.
    return equals > 0 && !peek().substring(0, equals).contains(" ");
  }

  /** Consumes and returns the consecutive {@code NAME=VALUE} pairs at the current position. */
  Map<String, String> pairs() {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (; atPair(); at++) {
      int equals = peek().indexOf('=');
      pairs.put(peek().substring(0, equals), peek().substring(equals + 1));
    }
    return pairs;
  }

  /**
   * Like {@link #pairs}, but returns null for each empty value. In pcs, {@code NAME=} removes a
   * setting.
   */
  Map<String, String> updates() {
    Map<String, String> updates = pairs();
    updates.replaceAll((name, value) -> value.isEmpty() ? null : value);
    return updates;
  }

  /** Consumes and returns all remaining words. */
  List<String> rest() {
    List<String> rest = new ArrayList<>(words.subList(at, words.size()));
    at = words.size();
    return rest;
  }

  /**
   * Returns the remaining words as the tokens of a crmsh rule. A single argument may contain the
   * whole rule, and parentheses need no surrounding spaces.
   */
  List<String> expression() {
    String rule = String.join(" ", rest()).replace("date-spec ", "date spec ");
    return List.of(rule.replaceAll("[()]", " $0 ").strip().split("\\s+"));
  }

  /** Consumes and returns the words up to, but not including, any of the given words. */
  List<String> upTo(String... ends) {
    List<String> taken = new ArrayList<>();
    while (has() && !List.of(ends).contains(peek())) {
      taken.add(words.get(at++));
    }
    return taken;
  }

  /** Throws an exception if any words remain. */
  void end() throws EditException {
    if (has()) {
      throw new EditException("unexpected '" + peek() + "' in '" + String.join(" ", words) + "'");
    }
  }

  /** Throws an exception if the command has not read every word and option. */
  void requireAllUsed() throws EditException {
    end();
    for (String name : options.keySet()) {
      if (!usedOptions.contains(name)) {
        throw new EditException("option '" + name + "' is not valid for this command");
      }
    }
  }

  /** Returns the next word, which must be one of the given subcommands. */
  String verb(String... valid) throws EditException {
    String expected = "one of " + String.join(", ", valid);
    String verb = next(expected);
    if (!List.of(valid).contains(verb)) {
      throw new EditException("unknown subcommand '" + verb + "'; expected " + expected);
    }
    return verb;
  }
}
