package io.rulemaker.rules.fence;

/**
 * A node that may have to be fenced (specification F-10, ST-11).
 *
 * @param guest whether the node is a guest or bundle node
 * @param guestOnLostHost whether the node is a guest whose launching resource is active on a host
 *     that is offline and cannot itself be fenced
 * @param remote whether the node is a remote node that is not launched by a resource
 * @param online whether the node is online
 * @param fencingEnabled the option {@code stonith-enabled}
 * @param deviceKnown whether a fence device is configured, or a watchdog exists
 * @param quorumSuffices whether the partition is quorate or ignores the loss of quorum
 * @param remoteWithoutQuorum the option {@code fence-remote-without-quorum}
 * @param offlineHostPossible whether quorum does not suffice, and a node that could host the remote
 *     node's connection is offline
 */
public record FenceTarget(
    boolean guest,
    boolean guestOnLostHost,
    boolean remote,
    boolean online,
    boolean fencingEnabled,
    boolean deviceKnown,
    boolean quorumSuffices,
    boolean remoteWithoutQuorum,
    boolean offlineHostPossible) {}
