package io.rulemaker.rules.demand;

/**
 * The reaction to a failed operation, overriding the configured {@code on-fail}.
 *
 * @param resource the resource; for a group or clone, the reaction applies to each primitive in it
 * @param operation the operation name, such as {@code monitor}
 * @param onFail {@code ignore block stop restart standby fence demote migrate restart-container}
 */
public record OnFailDemand(String resource, String operation, String onFail) {}
