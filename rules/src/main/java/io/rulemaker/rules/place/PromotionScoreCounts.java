package io.rulemaker.rules.place;

/**
 * Concludes that the instance's promotion score attribute on the node is valid and is used.
 *
 * @param why the reason why the attribute is reliable
 */
public record PromotionScoreCounts(String why) {}
