package io.rulemaker.controller.port;

/**
 * A silence of more than half the loss detection time that ended before the node was lost.
 *
 * @param node the node that was silent, {@link PeerLink#WITNESS} or {@link PeerLink#BROKERS}
 * @param silentMs how long nothing was received from it, in ms
 * @param localStallMs for how much of that time the local service did not run, in ms; 0 if it ran
 *     throughout, so that the cause is the other node or the network
 */
public record NearMiss(String node, long silentMs, long localStallMs) {}
