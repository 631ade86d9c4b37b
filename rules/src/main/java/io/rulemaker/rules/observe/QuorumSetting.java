package io.rulemaker.rules.observe;

/**
 * The quorum configuration and current quorum state.
 *
 * @param policy the option {@code no-quorum-policy} in lower case, one of {@code stop freeze ignore
 *     demote fence suicide}
 * @param quorate whether the partition has quorum
 * @param fencingEnabled the option {@code stonith-enabled}
 * @param everQuorate whether the cluster has had quorum before ({@code no-quorum-panic} is
 *     non-zero)
 */
public record QuorumSetting(
    String policy, boolean quorate, boolean fencingEnabled, boolean everQuorate) {}
