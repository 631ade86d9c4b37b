package io.rulemaker.rules.demand;

/**
 * The number of failures on a node after which a resource is banned from it, overriding the
 * configured {@code migration-threshold}. Derived from the configuration only.
 *
 * @param resource the resource; a collective resource passes the limit on to its descendants
 * @param threshold the number of failures; 0 disables the ban
 */
public record FailureLimit(String resource, int threshold) {}
