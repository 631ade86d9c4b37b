package io.rulemaker.rules.observe;

/**
 * Concludes that a fail count is cleared, with the reason to log (specification ST-44).
 *
 * @param reason the reason shown to the operator
 */
public record FailCountObsolete(String reason) {}
