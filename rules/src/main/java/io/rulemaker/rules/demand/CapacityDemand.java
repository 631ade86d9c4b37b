package io.rulemaker.rules.demand;

/**
 * The amount of node capacity that a resource uses, overriding its configured utilization. It
 * limits placement only with a {@code placement-strategy} other than {@code default}.
 *
 * @param resource the resource. The amount of a group is the total of its members, and that of a
 *     clone or bundle applies to each instance.
 * @param attribute the utilization attribute, such as {@code memory}
 * @param amount the amount that it uses
 */
public record CapacityDemand(String resource, String attribute, int amount) {}
