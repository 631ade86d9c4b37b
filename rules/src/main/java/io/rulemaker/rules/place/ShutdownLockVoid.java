package io.rulemaker.rules.place;

/**
 * Concludes that a shutdown lock recorded in a node's history is released, because the resource is
 * active again.
 *
 * @param resource the resource
 * @param node the node that it waited for
 */
public record ShutdownLockVoid(String resource, String node) {}
