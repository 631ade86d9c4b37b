package io.rulemaker.rules.fact;

/**
 * The unexpired failures of a resource on a node.
 *
 * @param resource the primitive
 * @param node the node on which it failed
 * @param count the fail count, including failures of the resources that it launches; 1000000 means
 *     infinity
 * @param ignored whether its failures are ignored ({@code on-fail=ignore})
 */
public record FailCount(String resource, String node, int count, boolean ignored) {}
