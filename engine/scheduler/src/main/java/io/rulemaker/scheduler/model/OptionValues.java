package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * Typed access to raw cluster option values. An invalid value is reported and treated as absent.
 *
 * @param texts the raw values, by option name as written
 * @param problems receives a description of each problem and its remedy
 */
record OptionValues(Map<String, String> texts, BiConsumer<String, String> problems) {
  String text(String name, String olderName) {
    String value = texts.get(name);
    return value == null && olderName != null ? texts.get(olderName) : value;
  }

  boolean flag(String name, boolean otherwise) {
    return flag(name, null, otherwise);
  }

  boolean flag(String name, String olderName, boolean otherwise) {
    String text = text(name, olderName);
    if (text != null && Booleans.parse(text).isEmpty()) {
      invalid(written(name, olderName), text, "use true or false");
    }
    return Booleans.parse(text).orElse(otherwise);
  }

  /** Returns one of the allowed words, ignoring case; defaults to the first. */
  String word(String name, List<String> allowed) {
    String text = text(name, null);
    return word(name, text, text == null ? null : text.toLowerCase(Locale.ROOT), allowed);
  }

  /** Returns one of the allowed words, matching case; defaults to the first. */
  String parseChoice(String name, String olderName, List<String> allowed) {
    String text = text(name, olderName);
    return word(written(name, olderName), text, text, allowed);
  }

  private String word(String name, String text, String word, List<String> allowed) {
    if (word == null || allowed.contains(word)) {
      return word == null ? allowed.get(0) : word;
    }
    invalid(name, text, "use one of " + String.join(" ", allowed));
    return allowed.get(0);
  }

  int score(String name, int otherwise) {
    String text = text(name, null);
    OptionalInt score = Score.parse(text);
    if (text != null && score.isEmpty()) {
      invalid(name, text, "use an integer, INFINITY or -INFINITY");
    }
    return score.orElse(otherwise);
  }

  long durationMs(String name) {
    return Durations.intervalMs(duration(name, null, null));
  }

  String duration(String name, String olderName, String otherwise) {
    String text = text(name, olderName);
    if (text == null) {
      return otherwise;
    }
    OptionalLong ms = Durations.interval(text);
    if (ms.isEmpty()) {
      invalid(written(name, olderName), text, "use a duration such as 60s");
      return otherwise;
    }
    return text;
  }

  String integer(String name, String otherwise) {
    String text = text(name, null);
    if (text != null && Integers.parse(text).isEmpty()) {
      invalid(name, text, "use an integer");
      return otherwise;
    }
    return text == null ? otherwise : text;
  }

  /** Returns the name, current or legacy, under which the user configured an option. */
  private String written(String name, String olderName) {
    return texts.containsKey(name) ? name : olderName;
  }

  private void invalid(String name, String value, String remedy) {
    problems.accept("option " + name + " [" + value + "] is invalid; the default applies", remedy);
  }
}
