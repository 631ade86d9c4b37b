package io.rulemaker.rules.demand;

/**
 * The amount of node capacity that a resource uses, overriding its configured utilization. It
 * limits placement only with a {@code placement-strategy} other than {@code default}.
 *
 * @param resource the resource
 * @param attribute the utilization attribute, such as {@code memory}
 * @param amount the capacity used: the total for a group, or per instance for a clone or bundle
 */
public record CapacityDemand(String resource, String attribute, int amount) {}
