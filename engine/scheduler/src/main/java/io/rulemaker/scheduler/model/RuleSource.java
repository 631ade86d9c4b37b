package io.rulemaker.scheduler.model;

import io.rulemaker.rules.Derivation;

/**
 * A custom rule as the source of a score, ban or colocation.
 *
 * @param reason the text that the rule passed to its conclusion
 */
public record RuleSource(Derivation rule, String reason) {
  /** Returns the name under which the scheduler records the source. */
  public String label() {
    return rule + (reason.isBlank() ? "" : ": " + reason);
  }
}
