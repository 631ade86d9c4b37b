package io.rulemaker.rules.fact;

/**
 * How long a node has been in the cluster without interruption. Absent for a node that is not in
 * the cluster.
 *
 * @param node the node
 * @param seconds the time since the node joined
 */
public record NodeUptime(String node, long seconds) {}
