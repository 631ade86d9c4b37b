package io.rulemaker.rules.fact;

/**
 * Whether this partition has quorum.
 *
 * @param quorate true if the partition has quorum
 */
public record Quorum(boolean quorate) {}
