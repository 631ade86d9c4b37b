package io.rulemaker.rules.fence;

/**
 * The state of a node after all actions have been created (specification F-16).
 *
 * @param guest a guest or bundle node
 * @param remote a remote node that is not launched by a resource
 * @param unclean the node may be running resources that the cluster cannot stop cleanly
 * @param resetNeeded a guest whose launcher has to be restarted
 * @param somethingManaged the cluster manages at least one resource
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
