package io.rulemaker.rules.event;

import org.kie.api.definition.type.Expires;
import org.kie.api.definition.type.Role;
import org.kie.api.definition.type.Timestamp;

/**
 * A resource started on a different node than before, or its promoted role moved to a different
 * node. A group counts as moved when its first member moves, and an anonymous clone only when its
 * promoted role moves.
 *
 * @param resource the primitive, group or clone; instances of an anonymous clone have no number
 * @param from the previous node
 * @param node the new node
 * @param failover whether it left the previous node because that node was lost or an operation
 *     failed there, rather than because of an operator, a constraint or a policy
 * @param timestamp the time of the event in milliseconds since 1970
 * @param implied whether the event repeats that of a primitive under the name of its group or
 *     clone; only a pattern that selects a resource by name matches it
 * @param cause why it left the previous node
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record ResourceMoved(
    String resource,
    String from,
    String node,
    boolean failover,
    long timestamp,
    boolean implied,
    MoveCause cause)
    implements ClusterEvent {}
