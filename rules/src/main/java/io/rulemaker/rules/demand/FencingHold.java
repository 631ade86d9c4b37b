package io.rulemaker.rules.demand;

/**
 * Defers the fencing of a node. While the node is unclean, resources that may be active on it are
 * not started or promoted elsewhere. It has no effect if fencing is disabled.
 *
 * @param node the node
 */
public record FencingHold(String node) {}
