package io.rulemaker.rules.act;

/**
 * A resource that is moving from one node to another (specification AC-41).
 *
 * @param allowed {@code allow-migrate} is true and no earlier migration rules it out
 * @param managed the resource is managed
 * @param failed the resource has failed
 * @param startPending a start is pending
 * @param sourceUnclean the source node is unclean
 * @param targetUnclean the target node is unclean
 */
public record MigrationCandidate(
    boolean allowed,
    boolean managed,
    boolean failed,
    boolean startPending,
    boolean sourceUnclean,
    boolean targetUnclean) {}
