package io.rulemaker.rules.place;

/**
 * Prevents the promotion of a promotable clone, and demotes its promoted instances.
 *
 * @param resource the clone, bundle or cloned resource; an instance id affects only that instance
 * @param source the originating rule or policy, shown in explanations
 */
public record PromotionVeto(String resource, String source) {}
