package io.rulemaker.rules.control;

/**
 * An operation that completed with an unexpected result.
 *
 * @param task the operation name
 * @param ignored whether its {@code on-fail} is {@code ignore}; false after the first run of a
 *     recurring operation
 * @param startFailureIsFatal the cluster option {@code start-failure-is-fatal}
 */
public record EndedBadly(
    String task, boolean recurring, boolean ignored, boolean startFailureIsFatal) {}
