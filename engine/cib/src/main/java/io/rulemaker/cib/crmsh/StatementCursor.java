package io.rulemaker.cib.crmsh;

import io.rulemaker.cib.edit.EditException;
import java.util.List;
import java.util.regex.Pattern;

/** A cursor over the words of a statement. */
final class StatementCursor {
  private static final Pattern PAIR = Pattern.compile("(?s)\\$?[\\w.:#-]+=.*");

  private final int line;
  private final List<String> words;
  private int at;

  /**
   * Creates a cursor positioned at the first word.
   *
   * @param line the line number for error messages; 0 if the statement is not from a file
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

  /** Consumes the next word if it equals the keyword, ignoring case. */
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
   * Consumes a {@code NAME=VALUE} word with this name and returns its value, or null if the next
   * word does not match.
   */
  String takePair(String name) {
    if (peek().startsWith(name + "=")) {
      return words.get(at++).substring(name.length() + 1);
    }
    return null;
  }

  /** Consumes a {@code NAME=VALUE} word and returns its name and value. */
  String[] nextPair() throws EditException {
    String pair = next("NAME=VALUE");
    int equals = pair.indexOf('=');
    return new String[] {pair.substring(0, equals), pair.substring(equals + 1)};
  }

  /** Fails if any words remain. */
  void end() throws EditException {
    if (has()) {
      throw error("unexpected [" + peek() + "] in '" + String.join(" ", words) + "'");
    }
  }

  EditException error(String text) {
    return new EditException(line == 0 ? text : "line " + line + ": " + text);
  }

  EditException error(EditException.Kind kind, String text) {
    return new EditException(kind, line == 0 ? text : "line " + line + ": " + text);
  }
}
