package io.rulemaker.rules.fact;

/**
 * The most recent recorded start of a resource, even if the resource is now stopped.
 *
 * @param resource the primitive
 * @param node the node on which it started
 * @param seconds the time since the start
 */
public record LastStart(String resource, String node, long seconds) {}
