package io.rulemaker.rules.observe;

/**
 * The settings of an operation from which the built-in {@code on-fail} rules conclude how to react
 * if it fails. It does not mean that anything has failed; actual failures are {@code
 * OperationFailed} events. The subject's node is the node of the operation.
 *
 * @param task the operation name
 * @param onFail its {@code on-fail} in lower case; empty if no valid value is configured
 * @param launched whether the resource is launched by another resource
 * @param connectionLost whether the resource is a remote node connection and the operation is
 *     neither a start nor a probe
 * @param managed whether the cluster manages the resource
 * @param fencingEnabled the option {@code stonith-enabled}
 */
public record OnFailSetting(
    String task,
    String onFail,
    boolean launched,
    boolean connectionLost,
    boolean managed,
    boolean fencingEnabled) {}
