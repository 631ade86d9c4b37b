package io.rulemaker.rules.place;

/**
 * A shutdown lock recorded in a node's operation history (K-2).
 *
 * @param resource the locked resource
 * @param node the node that was shut down while running the resource
 * @param since when the lock began, in seconds since the Unix epoch
 */
public record RecordedLock(String resource, String node, long since) {}
