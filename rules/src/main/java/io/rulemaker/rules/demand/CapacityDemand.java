package io.rulemaker.rules.demand;

/**
 * The amount of node capacity that a primitive consumes, overriding its configured utilization.
 * Takes effect with a {@code placement-strategy} other than {@code default}. Derived from the
 * configuration only.
 *
 * @param resource a primitive
 * @param attribute the utilization attribute, such as {@code memory}
 * @param amount the amount consumed
 */
public record CapacityDemand(String resource, String attribute, int amount) {}
