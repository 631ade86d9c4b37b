package io.rulemaker.rules.observe;

/**
 * The inputs that determine whether a node of this partition is fenced on quorum loss
 * (specification ST-9).
 *
 * @param policy the effective no-quorum policy
 * @param quorate whether the partition has quorum
 * @param online whether the node is online
 */
public record QuorumLoss(String policy, boolean quorate, boolean online) {}
