package io.rulemaker.rules.place;

/**
 * Exempts resources with {@code allow-unhealthy-nodes} from a node's health score.
 *
 * @param node the node
 */
public record HealthTolerated(String node) {}
