package io.rulemaker.rules.event;

import org.kie.api.definition.type.Expires;
import org.kie.api.definition.type.Role;
import org.kie.api.definition.type.Timestamp;

/**
 * An operation failed or timed out. Each failure of a primitive also counts for its group or clone.
 *
 * @param resource the primitive, group or clone; instances of an anonymous clone have no number
 * @param node the node on which it failed
 * @param operation the operation, such as {@code monitor}, {@code start} or {@code stop}
 * @param exitCode the OCF exit code, such as 1 for a generic error, 7 for "not running" or 9 for a
 *     failed primary; 193 if it is unknown
 * @param timedOut whether the agent did not finish within the operation's timeout
 * @param exitReason the agent's own explanation; empty if there is none
 * @param timestamp the time of the event in milliseconds since 1970
 * @param implied whether the event repeats that of a primitive under the name of its group or
 *     clone; only a pattern that selects a resource by name matches it
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record OperationFailed(
    String resource,
    String node,
    String operation,
    int exitCode,
    boolean timedOut,
    String exitReason,
    long timestamp,
    boolean implied)
    implements ClusterEvent {}
