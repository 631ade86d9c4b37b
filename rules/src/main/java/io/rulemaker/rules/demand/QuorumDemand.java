package io.rulemaker.rules.demand;

/**
 * The behavior without quorum, overriding the configured {@code no-quorum-policy}. Derived from the
 * configuration only.
 *
 * @param policy {@code stop freeze ignore demote fence}
 */
public record QuorumDemand(String policy) {}
