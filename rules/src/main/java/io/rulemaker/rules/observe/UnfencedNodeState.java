package io.rulemaker.rules.observe;

/**
 * The status of a cluster node that is not shutting down, when fencing is disabled (specification
 * ST-8).
 *
 * @param member whether the status records it as a member
 * @param controllerUp whether the node's controller is in the process group
 * @param expected whether it is expected to be a member
 */
public record UnfencedNodeState(boolean member, boolean controllerUp, boolean expected) {}
