package io.rulemaker.rules.event;

import org.kie.api.definition.type.Expires;
import org.kie.api.definition.type.Role;
import org.kie.api.definition.type.Timestamp;

/**
 * A resource started on a different node than before, or its promoted role moved to a different
 * node. A group moves with its first member. Unpromoted clone instances do not move.
 *
 * @param resource the configured id of the primitive, group or clone, without an instance number
 * @param topLevel the outermost group, clone or bundle that contains the resource; otherwise the
 *     resource itself
 * @param from the previous node
 * @param node the new node
 * @param failover whether it moved because it failed or its node was lost, rather than because of
 *     an operator, a constraint or a policy
 * @param timestamp the time of the event in milliseconds since 1970
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record ResourceMoved(
    String resource, String topLevel, String from, String node, boolean failover, long timestamp)
    implements ClusterEvent {}
