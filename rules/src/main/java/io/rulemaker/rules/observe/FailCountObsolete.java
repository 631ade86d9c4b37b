package io.rulemaker.rules.observe;

/** Concludes that a fail count is cleared, with the reason to log (specification ST-44). */
public record FailCountObsolete(String reason) {}
