package io.rulemaker.scheduler.model;

/**
 * A shutdown lock, which keeps a resource from starting elsewhere while its node is shut down
 * (K-2).
 *
 * @param node the node that the resource is locked to
 * @param since the start of the lock, in epoch seconds
 */
public record Lock(Node node, long since) {}
