package io.rulemaker.rules.place;

/**
 * Concludes that a clone instance's promotion score attribute on a node is valid and must be used.
 *
 * @param why the reason why the attribute is reliable
 */
public record PromotionScoreCounts(String why) {}
