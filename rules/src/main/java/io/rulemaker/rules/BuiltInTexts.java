package io.rulemaker.rules;

import io.rulemaker.rules.compiler.BuiltInSources;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The source text of the built-in policies, which operators can read and override. */
public final class BuiltInTexts {
  private static final Pattern RULE = Pattern.compile("(?m)^rule \"(.+)\"(.*)$");

  private BuiltInTexts() {}

  /** Returns the text of each file, keyed by a name such as {@code place/stickiness.drl}. */
  public static SortedMap<String, String> all() {
    return BuiltInSources.all();
  }

  /** The name of a rule, and whether it is annotated with {@code ProtectsData}. */
  public record Rule(String name, boolean protectsData) {}

  /** Returns all built-in policy files. */
  static Stream<PolicySource> sources() {
    return all().entrySet().stream().map(file -> new PolicySource(file.getKey(), file.getValue()));
  }

  /** Returns whether a built-in or custom policy file contains the given rule. */
  static boolean has(PolicySource source, Derivation rule) {
    return source.file().equals(rule.policy())
        || source.text().startsWith("package " + rule.policy() + ";")
            && source.text().contains("rule \"" + rule.rule() + "\"");
  }

  /** Returns the rules in a source text, in declaration order. */
  public static List<Rule> rules(String text) {
    return RULE.matcher(text)
        .results()
        .map(found -> new Rule(found.group(1), found.group(2).contains("@ProtectsData")))
        .toList();
  }
}
