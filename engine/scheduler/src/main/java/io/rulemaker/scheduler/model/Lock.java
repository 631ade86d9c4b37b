package io.rulemaker.scheduler.model;

/**
 * A shutdown lock, which ties a resource to the node that was shut down while running it (K-2).
 *
 * @param node the node that the resource is locked to
 * @param since the start of the lock, in epoch seconds
 */
public record Lock(Node node, long since) {}
