package io.rulemaker.rules.sandbox;

/**
 * Identifies a custom rule, or a part of it.
 *
 * @param line the 1-based line in the policy file
 */
public record RuleSite(String file, int line, String rule) {}
