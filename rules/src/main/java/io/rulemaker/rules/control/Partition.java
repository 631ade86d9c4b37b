package io.rulemaker.rules.control;

/**
 * The local node's partition and the options that determine how its votes are counted.
 *
 * @param twoNode the option {@code two_node}, which applies only if two votes are expected
 * @param waitForAll the option {@code wait_for_all}
 * @param sawAll whether all members have been present at the same time since startup
 * @param tieBreaker whether {@code auto_tie_breaker} is enabled and the tie-breaking node is
 *     present
 */
public record Partition(boolean twoNode, boolean waitForAll, boolean sawAll, boolean tieBreaker) {}
