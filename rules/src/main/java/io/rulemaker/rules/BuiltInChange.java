package io.rulemaker.rules;

import io.rulemaker.rules.check.PolicySummary;

/**
 * A change that a custom policy file makes to the built-in rules: it replaces, disables or adds one
 * rule. Such a file declares the same package as the built-in policy.
 *
 * @param file the custom policy file
 * @param rule the rule in that file
 */
public record BuiltInChange(String file, PolicySummary.Rule rule) {
  /** Returns a one-line description for the operator. */
  @Override
  public String toString() {
    String what = !rule.enabled() ? "disabled" : rule.replacesBuiltIn() ? "replaced" : "added";
    return what + " by " + file + ":" + rule.line();
  }
}
