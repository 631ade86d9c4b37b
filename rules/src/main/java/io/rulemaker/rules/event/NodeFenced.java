package io.rulemaker.rules.event;

import org.kie.api.definition.type.Expires;
import org.kie.api.definition.type.Role;
import org.kie.api.definition.type.Timestamp;

/**
 * A node was fenced successfully, or an operator confirmed that it is down.
 *
 * @param node the node
 * @param timestamp the time of the event in milliseconds since 1970
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record NodeFenced(String node, long timestamp) implements ClusterEvent {}
