package io.rulemaker.scenarios.invariant;

/**
 * A violated invariant.
 *
 * @param line the line of the invariant in the scenario file
 * @param expected the condition that was violated. It does not depend on the steps, so it
 *     identifies the same failure in different runs.
 * @param actual what happened instead
 */
public record Violation(int line, String expected, String actual) {}
