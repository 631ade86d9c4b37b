package io.rulemaker.rules.observe;

/**
 * Concludes that a failure has not expired although its failure timeout has passed, because there
 * are newer failures (ST-44).
 */
public record FailureStillCounts() {}
