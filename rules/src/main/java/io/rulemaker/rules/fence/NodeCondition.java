package io.rulemaker.rules.fence;

/**
 * The state of a node after all actions have been created (specification F-16).
 *
 * @param guest whether the node is a guest or bundle node
 * @param remote whether the node is a remote node that is not launched by a resource
 * @param online whether the node is online
 * @param unclean whether the node may be running resources that the cluster cannot stop cleanly
 * @param resetNeeded whether the node is a guest whose launching resource has to be restarted
 * @param shuttingDown whether the node has requested a shutdown
 * @param canBeFenced whether the {@code can-be-fenced} rules allow its fencing
 * @param somethingManaged whether the cluster manages at least one resource
 */
public record NodeCondition(
    boolean guest,
    boolean remote,
    boolean online,
    boolean unclean,
    boolean resetNeeded,
    boolean shuttingDown,
    boolean canBeFenced,
    boolean somethingManaged) {}
