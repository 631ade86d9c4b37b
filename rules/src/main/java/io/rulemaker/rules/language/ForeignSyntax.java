package io.rulemaker.rules.language;

import java.util.List;
import java.util.Map;

/** Recognizes words and operators of other languages, and suggests their equivalents. */
final class ForeignSyntax {
  private static final Map<String, String> OPERATORS =
      Map.ofEntries(
          Map.entry("=", "=="),
          Map.entry("===", "=="),
          Map.entry("is", "=="),
          Map.entry("eq", "=="),
          Map.entry("equals", "=="),
          Map.entry("!==", "!="),
          Map.entry("<>", "!="),
          Map.entry("ne", "!="),
          Map.entry("gt", ">"),
          Map.entry("lt", "<"),
          Map.entry("=~", "matches, with a regular expression"),
          Map.entry("~", "matches, with a regular expression"),
          Map.entry("like", "matches, with a regular expression"));

  private static final Map<String, String> CONSTRAINT_SEPARATORS =
      Map.of("and", "&&, or a comma", "or", "||", "&", "&&", "|", "||", ";", "a comma");

  /** Words that users may write instead of "node". */
  private static final List<String> NODES = List.of("host", "hostname", "server", "machine");

  private static final List<String> DAYS =
      List.of("monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday");

  private ForeignSyntax() {}

  /** Returns "node" for a synonym such as "host", and any other word unchanged. */
  static String name(String word) {
    return NODES.contains(word) ? "node" : word;
  }

  /** Rejects a comparison operator of another language. */
  static void checkOperator(Token token) {
    String equivalent = OPERATORS.get(token.text());
    if (equivalent != null && token.kind() != Token.Kind.TEXT) {
      throw token.error("'" + token + "' is not a comparison operator; use " + equivalent);
    }
  }

  /** Rejects a logical operator or separator of another language between constraints. */
  static void checkJoin(Token token) {
    String equivalent = CONSTRAINT_SEPARATORS.get(token.text());
    if (equivalent != null && token.kind() != Token.Kind.TEXT) {
      throw token.error("'" + token + "' cannot combine constraints; use " + equivalent);
    }
  }

  /** Returns the suggested fix for a string used where a number is required. */
  static String number(Object text) {
    if (Numbers.of(text) != null) {
      return "write " + Numbers.of(text) + " without quotes";
    }
    int day = DAYS.indexOf(text.toString().toLowerCase(java.util.Locale.ROOT));
    return day >= 0 ? "write " + (day + 1) + " for " + text : "write a number, such as 10";
  }
}
