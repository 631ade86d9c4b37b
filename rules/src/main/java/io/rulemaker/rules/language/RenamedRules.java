package io.rulemaker.rules.language;

import io.rulemaker.rules.language.Syntax.RuleText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Maps former names of built-in rules to their current names, so that existing overrides keep
 * working.
 */
final class RenamedRules {
  private static final Map<String, String> CURRENT_NAMES = read();

  private RenamedRules() {}

  /**
   * Returns a copy of the rule with its current name, if it uses the former name of a built-in
   * rule.
   */
  static RuleText withCurrentName(RuleText rule) {
    return new RuleText(
        CURRENT_NAMES.getOrDefault(rule.name(), rule.name()),
        rule.conditions(),
        rule.conclusions(),
        rule.ignored(),
        rule.on(),
        rule.endangers(),
        rule.body(),
        rule.line());
  }

  private static Map<String, String> read() {
    try (InputStream in =
        RenamedRules.class.getResourceAsStream("/io/rulemaker/rules/check/renamed-rules.tsv")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split("\t"))
          .collect(Collectors.toMap(names -> names[0], names -> names[1]));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
