package io.rulemaker.scheduler.model;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Durations;
import io.rulemaker.cib.value.Integers;
import io.rulemaker.cib.value.Score;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/**
 * Typed access to raw cluster option values. An invalid value is reported and treated as absent.
 *
 * @param texts the raw values, by option name
 * @param problems receives the name of each invalid option and the remedy
 */
record OptionValues(Map<String, String> texts, BiConsumer<String, String> problems) {
  boolean flag(String name, boolean otherwise) {
    if (Booleans.parse(texts.get(name)).isEmpty()) {
      reportIfSet(name, "use true or false");
    }
    return Booleans.parse(texts.get(name)).orElse(otherwise);
  }

  /**
   * Returns the option's value if it is in {@code allowed}, ignoring case, and otherwise the first
   * allowed value.
   */
  String word(String name, List<String> allowed) {
    String text = texts.get(name);
    return choose(name, text == null ? null : text.toLowerCase(Locale.ROOT), allowed);
  }

  /**
   * Returns the option's value if it is in {@code allowed}, matching case, and otherwise the first
   * allowed value.
   */
  String exactWord(String name, List<String> allowed) {
    return choose(name, texts.get(name), allowed);
  }

  private String choose(String name, String word, List<String> allowed) {
    if (word != null && allowed.contains(word)) {
      return word;
    }
    reportIfSet(name, "use one of " + String.join(" ", allowed));
    return allowed.get(0);
  }

  int score(String name, int otherwise) {
    OptionalInt score = Score.parse(texts.get(name));
    if (score.isEmpty()) {
      reportIfSet(name, "use an integer, INFINITY or -INFINITY");
    }
    return score.orElse(otherwise);
  }

  long durationMs(String name) {
    return Durations.intervalMs(duration(name, null));
  }

  String duration(String name, String otherwise) {
    if (Durations.interval(texts.get(name)).isPresent()) {
      return texts.get(name);
    }
    reportIfSet(name, "use a duration such as 60s");
    return otherwise;
  }

  String integer(String name, String otherwise) {
    if (Integers.parse(texts.get(name)).isPresent()) {
      return texts.get(name);
    }
    reportIfSet(name, "use an integer");
    return otherwise;
  }

  /** Returns an integer from 0 to {@code max}, which is also the default. */
  int atMost(String name, int max) {
    long value = Integers.parse(texts.get(name)).orElse(-1);
    if (value >= 0 && value <= max) {
      return (int) value;
    }
    reportIfSet(name, "use an integer from 0 to " + max);
    return max;
  }

  void checkTimeZone(String name) {
    if (texts.containsKey(name) && LocalTime.parse(texts.get(name)).isEmpty()) {
      reportIfSet(name, "use a name such as Europe/Berlin");
    }
  }

  private void reportIfSet(String name, String remedy) {
    if (texts.get(name) != null) {
      problems.accept(name, remedy);
    }
  }
}
