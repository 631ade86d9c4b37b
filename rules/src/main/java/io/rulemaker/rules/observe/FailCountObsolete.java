package io.rulemaker.rules.observe;

/**
 * Concludes that a fail count is to be cleared (specification ST-44).
 *
 * @param reason the reason to log
 */
public record FailCountObsolete(String reason) {}
