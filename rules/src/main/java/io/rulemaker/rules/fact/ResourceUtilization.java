package io.rulemaker.rules.fact;

/**
 * The node capacity that a resource uses while it runs ({@code utilization}). Rules that conclude a
 * {@code CapacityDemand} see the configured amount; other rules see the amount after that demand is
 * applied.
 *
 * @param resource the primitive; in an implied fact, a clone instance, a group with the sum of its
 *     members, or a clone or bundle with the amount of one instance
 * @param attribute the utilization attribute, such as {@code memory}
 * @param amount the amount that it uses
 * @param implied whether the fact follows from the utilization of configured primitives
 */
public record ResourceUtilization(String resource, String attribute, int amount, boolean implied) {}
