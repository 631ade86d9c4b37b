package io.rulemaker.rules.observe;

/**
 * The recovery action for a failure (specification CF-56).
 *
 * @param reaction an {@code on-fail} value, or {@code reset-remote}
 */
public record FailureReaction(String reaction) {}
