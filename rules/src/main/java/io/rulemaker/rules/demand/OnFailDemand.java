package io.rulemaker.rules.demand;

/**
 * The reaction to a failed operation, overriding the configured {@code on-fail}. Derived from the
 * configuration only, before failures are read: rules that conclude it match configuration facts,
 * not {@code Running} or {@code FailCount}.
 *
 * @param resource a primitive; for a clone, the id of the cloned primitive without an instance
 *     number
 * @param operation the operation name, such as {@code monitor}
 * @param onFail {@code ignore block stop restart standby fence demote migrate restart-container}
 */
public record OnFailDemand(String resource, String operation, String onFail) {}
