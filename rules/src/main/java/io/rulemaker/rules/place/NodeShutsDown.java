package io.rulemaker.rules.place;

/**
 * A node that began to shut down at {@code since}, in seconds since the Unix epoch.
 *
 * @param node the node
 * @param since the time of its request
 */
public record NodeShutsDown(String node, long since) {}
