package io.rulemaker.rules.order;

/**
 * Concludes that the ordering also applies in reverse to the inverse actions (specification OG-5).
 */
public record SymmetricOrder() {}
