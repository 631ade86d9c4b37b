package io.rulemaker.rules.place;

/**
 * A node's health score, applied as a location score to every top-level resource.
 *
 * @param node the node
 * @param score the score; a resource does not run on a node where its total score is negative
 * @param source the health strategy
 */
public record HealthScore(String node, int score, String source) {}
