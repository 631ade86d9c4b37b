package io.rulemaker.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code not} condition of a rule that has fired. The engine reports only matched facts, so
 * negations are read from the rule's text.
 *
 * @param type the simple name of the fact type
 * @param constraints its constraints, in which known variables are replaced by their values
 */
record Negation(String type, List<String> constraints) {
  private static final String STRING = "\"(?:[^\"\\\\]|\\\\.)*+\"";
  private static final Pattern TOKEN = Pattern.compile(STRING + "|[(),]");
  private static final Pattern HEAD = Pattern.compile("(?:(not|exists)\\s+)?([A-Z]\\w*)\\s*$");
  private static final Pattern BINDING = Pattern.compile("(\\$\\w+) ?: ?(\\w+)(?![\\w.(])");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\w+");
  private static final Pattern KEY =
      Pattern.compile("(node|resource|name|id|attribute|ticket) ?== ?\"([^\"]*)\"");

  /** Returns the top-level negations of single patterns in a rule that matched the given facts. */
  static List<Negation> in(String rule, List<Object> matched) {
    String text =
        rule.replaceAll("(" + STRING + ")|//.*|(?s:/\\*.*?\\*/)", "$1")
            .replaceAll("\\s+", " ")
            .replaceAll("\\bnot ?\\( ?([A-Z]\\w* ?\\([^()]*\\)) ?\\)", "not $1");
    List<Negation> negations = new ArrayList<>();
    List<Object> unused = new ArrayList<>(matched);
    Map<String, String> variables = new HashMap<>();
    for (List<String> parts : patterns(text)) {
      Matcher head = HEAD.matcher(parts.remove(0));
      if (!head.find()) {
        continue;
      }
      String type = head.group(2);
      if ("not".equals(head.group(1))) {
        parts.replaceAll(
            part ->
                VARIABLE
                    .matcher(part)
                    .replaceAll(
                        name ->
                            Matcher.quoteReplacement(
                                variables.getOrDefault(name.group(), name.group()))));
        negations.add(new Negation(type, parts));
      } else if (head.group(1) == null) {
        unused.stream()
            .filter(fact -> fact.getClass().getSimpleName().equals(type))
            .findFirst()
            .ifPresent(
                fact -> {
                  unused.remove(fact);
                  parts.forEach(part -> bind(part, fact, variables));
                });
      }
    }
    return negations;
  }

  /** Returns, for each outermost pair of parentheses, the preceding text and the arguments. */
  private static List<List<String>> patterns(String text) {
    List<List<String>> patterns = new ArrayList<>();
    int depth = 0;
    int from = 0;
    for (MatchResult token : TOKEN.matcher(text).results().toList()) {
      if (token.group().equals("(") && depth++ == 0) {
        patterns.add(new ArrayList<>());
      } else if (!(token.group().equals(")")
          ? --depth == 0
          : token.group().equals(",") && depth == 1)) {
        continue;
      }
      patterns.get(patterns.size() - 1).add(text.substring(from, token.start()).strip());
      from = token.end();
    }
    return patterns;
  }

  private static void bind(String constraint, Object fact, Map<String, String> variables) {
    Matcher binding = BINDING.matcher(constraint);
    Object value = binding.lookingAt() ? Justification.field(fact, binding.group(2)) : null;
    if (value != null) {
      variables.put(binding.group(1), value instanceof String ? "\"" + value + "\"" : "" + value);
    }
  }

  /** Returns the identifying fields that the condition fixes, such as a node and a name. */
  Map<String, String> keys() {
    Map<String, String> keys = new HashMap<>();
    constraints.stream()
        .map(KEY::matcher)
        .filter(Matcher::matches)
        .forEach(key -> keys.put(key.group(1), key.group(2)));
    return keys;
  }

  @Override
  public String toString() {
    return "not " + type + "( " + String.join(", ", constraints) + " )";
  }
}
