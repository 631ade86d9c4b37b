package io.rulemaker.rules.fence;

/** A resource that must stop because its node is shutting down (specification N-1, AC-49). */
public record LeavingStop(
    boolean resourceMaintenance, boolean nodeMaintenance, boolean managed, boolean blocked) {}
