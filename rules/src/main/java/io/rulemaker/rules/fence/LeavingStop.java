package io.rulemaker.rules.fence;

/**
 * A resource that must stop because its node is shutting down (specification N-1, AC-49).
 *
 * @param resourceMaintenance whether the resource is in maintenance
 * @param nodeMaintenance whether the node is in maintenance
 * @param managed whether the cluster manages the resource
 * @param blocked whether the resource is blocked until an operator intervenes
 */
public record LeavingStop(
    boolean resourceMaintenance, boolean nodeMaintenance, boolean managed, boolean blocked) {}
