package io.rulemaker.rules.place;

/**
 * Concludes that a clone instance's promotion score attribute on a node is valid and must be used.
 *
 * @param why why the attribute is not considered stale
 */
public record PromotionScoreCounts(String why) {}
