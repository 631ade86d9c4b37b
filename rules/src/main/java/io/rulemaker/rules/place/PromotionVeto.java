package io.rulemaker.rules.place;

/**
 * Prevents promotion of all instances of a promotable clone.
 *
 * @param resource the clone
 * @param source the originating rule or policy, shown in explanations
 */
public record PromotionVeto(String resource, String source) {}
