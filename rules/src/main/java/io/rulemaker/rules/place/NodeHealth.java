package io.rulemaker.rules.place;

/**
 * The health of a node under a health strategy.
 *
 * @param node the node
 * @param strategy {@code node-health-strategy}, one of {@code migrate-on-red only-green progressive
 *     custom}
 * @param health the sum of the node's health attributes, never 0; with the progressive strategy it
 *     includes {@code node-health-base}
 */
public record NodeHealth(String node, String strategy, int health) {}
