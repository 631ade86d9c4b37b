package io.rulemaker.rules.fact;

/**
 * A resource that is active on a node. If the resource was lost with its node, this fact records
 * its last location until it runs again.
 *
 * @param resource the primitive
 * @param node the node
 * @param role the role in which it runs
 * @param failed whether it has failed on the node
 * @param lost whether it was lost with the node and is not running anywhere
 */
public record Running(
    String resource, String node, ResourceRole role, boolean failed, boolean lost) {}
