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
 * @param thirdNode whether the cluster has more than two nodes, including executors and the
 *     witness; false for the CIB of a Pacemaker cluster, and if a custom rule selected the policy
 */
public record QuorumSetting(
    String policy,
    boolean quorate,
    boolean fencingEnabled,
    boolean everQuorate,
    boolean thirdNode) {}
