package io.rulemaker.cib.crmsh;

import java.util.List;

/**
 * One parsed statement, which may span several lines.
 *
 * @param line the 1-based number of its first line
 * @param words its words, with quotes removed
 * @param raw its original text, including quotes, with continuation lines joined
 */
public record Statement(int line, List<String> words, String raw) {
  /** Returns the first word, the kind of the statement. */
  public String verb() {
    return words.get(0);
  }

  /** Returns the word after the verb; empty if there is none. */
  String firstArgument() {
    return words.size() > 1 ? words.get(1) : "";
  }

  /** Returns the ID that follows the verb, without a trailing colon. */
  String subject() {
    return Scores.withoutColon(firstArgument());
  }
}
