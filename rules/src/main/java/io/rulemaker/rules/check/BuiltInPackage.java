package io.rulemaker.rules.check;

import io.rulemaker.rules.check.PolicySummary.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The built-in rules of the package that a file overrides. */
final class BuiltInPackage {
  /** A rule name within this edit distance of a built-in name is reported as a misspelling. */
  private static final int MAX_TYPO_DISTANCE = 3;

  private final Map<String, List<String>> bodies = new TreeMap<>();
  private final Set<String> matched = new HashSet<>();
  private final Set<String> concluded = new HashSet<>();

  /**
   * Parses the concatenated files of a built-in package. The text is empty for any other package.
   */
  BuiltInPackage(String text) {
    SourceText source = new SourceText(asOneFile(text));
    ParsedPolicy parsed = PolicyParser.parse(source);
    parsed.descriptor().getRules().forEach(rule -> bodies.put(rule.getName(), source.body(rule)));
    for (Rule rule : PolicyChecker.summarize(source, parsed).rules()) {
      matched.addAll(rule.matches());
      concluded.addAll(rule.concludes());
    }
  }

  /** Removes all package statements but the first from concatenated files. */
  static String asOneFile(String text) {
    return text.replaceAll("\npackage [\\w.]+;", "\n");
  }

  /** Replaces the former name of a fact in an override, so that the override keeps working. */
  static String withCurrentFactNames(String text) {
    return text.contains("io.rulemaker.policies.observe")
        ? text.replaceAll("\\bFailedOperation\\b", "OnFailSetting")
        : text;
  }

  boolean isEmpty() {
    return bodies.isEmpty();
  }

  boolean has(String rule) {
    return bodies.containsKey(rule);
  }

  /** Returns whether the package has a rule with this name whose body consists of these tokens. */
  boolean has(String rule, List<String> body) {
    return body.equals(bodies.get(rule));
  }

  /** Warns if a new rule's name differs only slightly from that of a built-in rule. */
  void warnIfMisspelled(RuleAnalysis rule, String name, int line) {
    String format =
        "is added as a new rule because no built-in rule has that name; did you mean '%s'";
    bodies.keySet().stream()
        .filter(
            other -> !has(name) && Math.abs(other.length() - name.length()) <= MAX_TYPO_DISTANCE)
        .filter(other -> WordSuggester.distance(other, name) <= MAX_TYPO_DISTANCE)
        .findFirst()
        .ifPresent(other -> rule.warn(line, format, other));
  }

  /** Returns whether a built-in rule of the package matches or concludes a type. */
  boolean uses(String type) {
    return matched.contains(type) || concluded.contains(type);
  }

  boolean concludes(String type) {
    return concluded.contains(type);
  }
}
