package io.rulemaker.rules.fact;

/**
 * The capacity of a node for one {@code utilization} attribute. Absent if the node does not have
 * that attribute.
 *
 * @param node the node
 * @param attribute the utilization attribute, such as {@code memory}
 * @param total the configured capacity
 * @param free the capacity that running resources do not use; negative if the node is overloaded.
 *     For a rule that scores or bans a resource, it reflects the placements made so far in this
 *     decision, and does not count that resource's own utilization.
 */
public record NodeCapacity(String node, String attribute, int total, int free) {}
