package io.rulemaker.controller;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Require;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Converts {@link QuorumOptions} to and from the {@code NAME=VALUE} words that operators use. */
public final class QuorumOptionText {
  public static final String TWO_NODE = "two_node";

  private static final String WAIT_FOR_ALL = "wait_for_all";
  private static final String TIE_BREAKER = "auto_tie_breaker";
  private static final String TIE_BREAKER_NODE = "auto_tie_breaker_node";
  private static final String LAST_MAN = "last_man_standing";
  private static final String WINDOW = "last_man_standing_window";
  private static final String DOWNSCALE = "allow_downscale";
  private static final String VOTES = "quorum_votes";
  private static final long MIN_WINDOW_MS = 1_000;
  private static final long MAX_WINDOW_MS = 600_000;

  private QuorumOptionText() {}

  /** Returns the value of every option, which is empty if it has none. */
  public static Map<String, String> values(QuorumOptions options) {
    long windowMs = options.lastManStandingMs();
    Map<String, String> values = new LinkedHashMap<>();
    values.put(WAIT_FOR_ALL, Boolean.toString(options.waitForAll()));
    values.put(TIE_BREAKER, Boolean.toString(options.autoTieBreaker()));
    values.put(TIE_BREAKER_NODE, Objects.toString(options.tieBreaker(), ""));
    values.put(LAST_MAN, Boolean.toString(windowMs > 0));
    values.put(
        WINDOW,
        windowMs == 0 ? "" : windowMs % 1000 == 0 ? windowMs / 1000 + "s" : windowMs + "ms");
    values.put(DOWNSCALE, Boolean.toString(options.allowDownscale()));
    values.put(
        VOTES,
        options.votes().entrySet().stream()
            .map(each -> each.getKey() + ":" + each.getValue())
            .collect(Collectors.joining(",")));
    return values;
  }

  /** Returns the options that differ from the defaults, separated by spaces. */
  public static String write(QuorumOptions options) {
    Map<String, String> values = values(options);
    values(QuorumOptions.DEFAULT).forEach(values::remove);
    return values.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(" "));
  }

  /** Parses the result of {@link #write}. */
  static QuorumOptions parse(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String word : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
      String[] pair = word.split("=", 2);
      values.put(pair[0], pair.length == 2 ? pair[1] : "");
    }
    return apply(QuorumOptions.DEFAULT, values);
  }

  /**
   * Returns a copy with some options changed. An empty value restores the default.
   *
   * @throws Require.InvalidFieldException if a name or value is invalid
   */
  public static QuorumOptions apply(QuorumOptions options, Map<String, String> changes) {
    Map<String, String> values = values(options);
    for (String name : changes.keySet()) {
      if (!values.containsKey(name)) {
        throw new Require.InvalidFieldException(
            "unknown quorum option '%s': expected %s, %s"
                .formatted(name, TWO_NODE, String.join(", ", values.keySet())));
      }
    }
    values.putAll(changes);
    String breaker = dependent(values, changes, TIE_BREAKER_NODE, TIE_BREAKER);
    String window = dependent(values, changes, WINDOW, LAST_MAN);
    return new QuorumOptions(
        votes(values.getOrDefault(VOTES, "")),
        flag(values, WAIT_FOR_ALL),
        flag(values, TIE_BREAKER),
        breaker.isEmpty() ? null : breaker,
        flag(values, LAST_MAN) ? windowMs(window) : 0,
        flag(values, DOWNSCALE),
        false);
  }

  /** Returns the value of a Boolean option, which is false if it is missing or empty. */
  public static boolean flag(Map<String, String> values, String name) {
    String text = values.getOrDefault(name, "");
    return !text.isEmpty()
        && Booleans.parse(text).orElseThrow(() -> invalid(name, text, "true or false"));
  }

  /** Returns the value of an option that is dropped together with another one. */
  private static String dependent(
      Map<String, String> values, Map<String, String> changes, String name, String required) {
    if (flag(values, required)) {
      return values.getOrDefault(name, "");
    } else if (!changes.getOrDefault(name, "").isEmpty()) {
      throw new Require.InvalidFieldException("%s requires %s=true".formatted(name, required));
    }
    return "";
  }

  private static long windowMs(String text) {
    long ms =
        text.isEmpty() ? QuorumOptions.LAST_MAN_STANDING_MS : Durations.interval(text).orElse(0);
    if (ms < MIN_WINDOW_MS || ms > MAX_WINDOW_MS) {
      throw invalid(WINDOW, text, "a duration from 1s to 10min");
    }
    return ms;
  }

  private static Map<String, Integer> votes(String text) {
    Map<String, Integer> votes = new LinkedHashMap<>();
    for (String entry : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      String[] pair = entry.strip().split(":", 2);
      int number = pair.length == 2 ? Integers.exact(pair[1].strip(), -1) : -1;
      if (number < 0 || number > QuorumOptions.MAX_VOTES || votes.put(pair[0], number) != null) {
        throw invalid(
            VOTES,
            text,
            "NODE:VOTES,... with each node once, and 0 to " + QuorumOptions.MAX_VOTES + " votes");
      }
    }
    return votes;
  }

  private static Require.InvalidFieldException invalid(String name, String value, String expected) {
    return new Require.InvalidFieldException(
        "invalid %s '%s': expected %s".formatted(name, value, expected));
  }
}
