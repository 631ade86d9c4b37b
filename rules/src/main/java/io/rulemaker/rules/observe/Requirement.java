package io.rulemaker.rules.observe;

/**
 * The precondition for starting a resource (specification CF-41, F-26).
 *
 * @param requires {@code nothing}; {@code quorum}: the partition has quorum; {@code fencing}:
 *     unclean nodes have been fenced; {@code unfencing}: the node has also been unfenced
 */
public record Requirement(String requires) {}
