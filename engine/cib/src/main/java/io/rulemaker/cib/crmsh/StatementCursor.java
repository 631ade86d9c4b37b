package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.edit.EditException;
import java.util.List;
import java.util.regex.Pattern;

/** A cursor over the words of a statement. */
final class StatementCursor {
  private static final Pattern PAIR = Pattern.compile("(?s)\\$?[\\w.:#-]+=.*");

  private final int line;
  private final List<String> words;
  private int at;

  /** A word of the form {@code NAME=VALUE}. */
  record Pair(String name, String value) {}

  /**
   * Creates a cursor. The line number appears in error messages; pass 0 if the statement is not
   * from a file.
   */
  StatementCursor(int line, List<String> words) {
    this.line = line;
    this.words = words;
  }

  boolean has() {
    return at < words.size();
  }

  /** Returns the next word without consuming it, or an empty string at the end. */
  String peek() {
    return has() ? words.get(at) : "";
  }

  /** Returns the word after the next; empty if there is none. */
  String peekSecond() {
    return at + 1 < words.size() ? words.get(at + 1) : "";
  }

  /** Consumes and returns the next word; fails if there is none. */
  String next(String what) throws EditException {
    if (!has()) {
      throw error(what + " is missing at the end of '" + String.join(" ", words) + "'");
    }
    return words.get(at++);
  }

  /**
   * Consumes the next word if it equals the keyword, ignoring case. Returns true if it was
   * consumed.
   */
  boolean take(String keyword) {
    if (peek().equalsIgnoreCase(keyword)) {
      at++;
      return true;
    }
    return false;
  }

  /** Returns whether the next word has the form {@code NAME=VALUE}. */
  boolean atPair() {
    return PAIR.matcher(peek()).matches();
  }

  /**
   * Consumes the next word if it is {@code NAME=VALUE} with the given name. Returns the value, or
   * null if the word does not match.
   */
  String takePair(String name) {
    if (peek().startsWith(name + "=")) {
      return words.get(at++).substring(name.length() + 1);
    }
    return null;
  }

  /** Consumes a {@code NAME=VALUE} word and returns its name and value. */
  Pair nextPair() throws EditException {
    String[] parts = next("NAME=VALUE").split("=", 2);
    if (parts.length < 2) {
      throw error("expected NAME=VALUE, but found '" + parts[0] + "'");
    }
    return new Pair(parts[0], parts[1]);
  }

  /** Consumes consecutive {@code NAME=VALUE} words and sets them as attributes of an element. */
  void pairsInto(Element element) throws EditException {
    while (atPair()) {
      Pair pair = nextPair();
      element.set(pair.name(), pair.value());
    }
  }

  /**
   * Consumes the next word if it ends with a colon. Returns the word without the colon, or null if
   * the word does not match.
   */
  String takeLabel() {
    return Scores.hasTrailingColon(peek()) ? Scores.withoutColon(words.get(at++)) : null;
  }

  /** Fails if any words remain. */
  void end() throws EditException {
    if (has()) {
      throw error("unexpected '" + peek() + "' in '" + String.join(" ", words) + "'");
    }
  }

  EditException error(String text) {
    return new EditException(text).atLine(line);
  }

  EditException error(EditException.Kind kind, String text) {
    return new EditException(kind, text).atLine(line);
  }
}
