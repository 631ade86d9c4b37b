package io.rulemaker.rules.place;

/**
 * A node that is shutting down.
 *
 * @param node the node
 * @param since when the shutdown began, in seconds since the Unix epoch
 */
public record NodeShutsDown(String node, long since) {}
