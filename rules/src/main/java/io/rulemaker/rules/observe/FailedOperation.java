package io.rulemaker.rules.observe;

/**
 * Describes a failed operation without naming its resource or node.
 *
 * @param task the operation name
 * @param onFail its {@code on-fail} in lower case; empty if no valid value is configured
 * @param launched whether the resource is launched by another resource
 * @param connectionLost whether the resource is a remote node connection and the operation is
 *     neither a start nor a probe
 * @param managed whether the cluster manages the resource
 * @param fencingEnabled the option {@code stonith-enabled}
 */
public record FailedOperation(
    String task,
    String onFail,
    boolean launched,
    boolean connectionLost,
    boolean managed,
    boolean fencingEnabled) {}
