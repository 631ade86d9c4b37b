package io.rulemaker.rules.place;

/**
 * A resource that may be unable to stop on a node, because that node's fencing for a recurring
 * failure is withheld.
 *
 * @param resource the failed primitive, or one whose stop may have to wait for it
 * @param node the node
 */
public record StopBlocked(String resource, String node) {}
