package io.rulemaker.rules.demand;

/**
 * Defers fencing of a node. While the node is unclean, resources that may still be active on it are
 * not started elsewhere, because they could become multiple active.
 *
 * @param node the node
 */
public record FencingHold(String node) {}
