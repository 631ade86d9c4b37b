package io.rulemaker.rules.observe;

/**
 * A failure that calls for fencing an online node, and that has got this node fenced before. It is
 * the same failure if the same operation of the same resource has failed, each time within 30
 * minutes of the last failure or fencing.
 *
 * @param task the failed operation, such as {@code stop}; {@code policy} for a FencingDemand of a
 *     custom rule
 * @param fencings how often the node has been fenced for this failure
 * @param failures how often the operation has failed since the last of those fencings
 * @param minutes the time since the last failure; for a FencingDemand, since the last fencing
 */
public record RecurringFailure(String task, int fencings, int failures, int minutes) {}
