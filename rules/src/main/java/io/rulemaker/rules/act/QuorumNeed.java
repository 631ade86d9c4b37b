package io.rulemaker.rules.act;

/**
 * A start or promotion that needs quorum or fencing (specification AC-5 item 5, Q-3).
 *
 * @param quorate whether the partition has quorum
 * @param policy the effective no-quorum policy, one of {@code stop freeze ignore demote fence}
 * @param fullyActive whether the resource and all its descendants are active
 * @param roleRises whether the resource's next role is higher than its current role
 * @param promotable whether the resource is currently promoted or unpromoted
 */
public record QuorumNeed(
    boolean quorate, String policy, boolean fullyActive, boolean roleRises, boolean promotable) {}
