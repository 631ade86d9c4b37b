package io.rulemaker.rules.observe;

/**
 * An operation history entry and the state of its fail count (specification ST-44).
 *
 * @param expired whether the failure timeout has passed since the operation
 * @param counted whether the operation has expired, and a fail count is recorded
 * @param stillCounted whether that fail count has not itself expired
 * @param lastFailure whether this entry records the last failure
 * @param reconnectInterval whether the resource is a connection with a reconnect interval
 * @param parametersChanged whether the parameters have changed since a failed start or monitor
 */
public record RecordedFailure(
    boolean expired,
    boolean counted,
    boolean stillCounted,
    boolean lastFailure,
    boolean reconnectInterval,
    boolean parametersChanged) {}
