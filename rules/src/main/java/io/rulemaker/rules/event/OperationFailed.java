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
 * @param timestamp the time of the event in milliseconds since 1970
 * @param implied whether the event repeats that of a primitive under the name of its group or
 *     clone; only a pattern that selects a resource by name matches it
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record OperationFailed(
    String resource, String node, String operation, long timestamp, boolean implied)
    implements ClusterEvent {}
