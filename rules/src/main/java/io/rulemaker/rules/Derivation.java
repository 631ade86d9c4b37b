package io.rulemaker.rules;

import org.kie.api.definition.rule.Rule;

/**
 * Identifies the rule that drew a conclusion.
 *
 * @param policy the package of a built-in policy, or the file of a custom policy
 * @param rule the rule name, which is phrased as a sentence for operators
 */
public record Derivation(String policy, String rule) {
  static Derivation ofBuiltIn(Rule rule) {
    return new Derivation(rule.getPackageName(), rule.getName());
  }

  @Override
  public String toString() {
    return "rule \"" + rule + "\" (" + policy + ")";
  }
}
