package io.rulemaker.rules.act;

/**
 * A resource that is moving from one node to another (specification AC-41).
 *
 * @param allowed {@code allow-migrate} is true and no earlier migration prevents a new one
 * @param managed whether the cluster manages the resource
 * @param failed whether the resource has failed
 * @param startPending whether its start is in progress
 * @param sourceUnclean whether its current node, which is the subject's node, must be fenced
 * @param targetUnclean whether its new node must be fenced
 */
public record MigrationCandidate(
    boolean allowed,
    boolean managed,
    boolean failed,
    boolean startPending,
    boolean sourceUnclean,
    boolean targetUnclean) {}
