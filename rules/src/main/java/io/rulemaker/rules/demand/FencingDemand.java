package io.rulemaker.rules.demand;

/**
 * Requests fencing of a node.
 *
 * @param node the node to fence
 * @param reason the reason shown to the operator
 */
public record FencingDemand(String node, String reason) {}
