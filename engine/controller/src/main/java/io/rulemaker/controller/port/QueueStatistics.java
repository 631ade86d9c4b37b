package io.rulemaker.controller.port;

/**
 * The load of one of the message queues of a {@link ClusterLink}.
 *
 * @param depth the number of messages that are waiting
 * @param processed the number of messages that have left the queue since the link was opened
 * @param delayNs the total time that those messages have waited, in ns
 * @param dropped the number of messages that were discarded
 */
public record QueueStatistics(
    String name, long depth, long processed, long delayNs, long dropped) {}
