package io.rulemaker.rules.demand;

/**
 * The number of failures on a node after which a resource is banned from it, overriding the
 * configured {@code migration-threshold}. A failed start exceeds any limit, unless the cluster
 * property {@code start-failure-is-fatal} is false.
 *
 * @param resource the resource; for a group or clone, the limit applies to each primitive in it
 * @param threshold the number of failures; 0 disables the ban
 */
public record FailureLimit(String resource, int threshold) {}
