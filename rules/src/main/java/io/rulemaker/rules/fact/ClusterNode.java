package io.rulemaker.rules.fact;

/**
 * A node and its current state.
 *
 * @param name the node name
 * @param kind the node type
 * @param online whether it is an active member, or its remote connection is up
 * @param available whether resources may be placed on it: online, and neither unclean, shutting
 *     down, in standby nor in maintenance
 * @param standby whether it is in standby
 * @param maintenance whether it is in maintenance
 * @param unclean whether it must be fenced before its resources may run elsewhere
 */
public record ClusterNode(
    String name,
    NodeKind kind,
    boolean online,
    boolean available,
    boolean standby,
    boolean maintenance,
    boolean unclean) {}
