package io.rulemaker.rules.fence;

/**
 * A node to be fenced because it left the cluster while {@code priority-fencing-delay} is set
 * (specification F-24).
 *
 * @param member whether the node is a cluster node rather than a remote or guest node
 * @param online whether it is still online
 * @param atMostHalfOnline whether at most half of the cluster nodes are online
 * @param equalPriorities whether all cluster nodes run resources of the same total priority
 * @param highestPriority whether no cluster node has a higher total priority than this one
 */
public record PriorityDelayTarget(
    boolean member,
    boolean online,
    boolean atMostHalfOnline,
    boolean equalPriorities,
    boolean highestPriority) {}
