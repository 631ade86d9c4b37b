package io.rulemaker.rules.act;

/**
 * A resource that is moving from one node to another (specification AC-41).
 *
 * @param allowed {@code allow-migrate} is true and no earlier migration prevents a new one
 */
public record MigrationCandidate(
    boolean allowed,
    boolean managed,
    boolean failed,
    boolean startPending,
    boolean sourceUnclean,
    boolean targetUnclean) {}
