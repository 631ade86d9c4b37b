package io.rulemaker.rules.demand;

/**
 * The behavior without quorum, overriding the configured {@code no-quorum-policy}.
 *
 * @param policy {@code stop freeze ignore demote fence}
 */
public record QuorumDemand(String policy) {}
