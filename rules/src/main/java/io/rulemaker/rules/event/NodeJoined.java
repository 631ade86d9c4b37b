package io.rulemaker.rules.event;

import org.kie.api.definition.type.Expires;
import org.kie.api.definition.type.Role;
import org.kie.api.definition.type.Timestamp;

/**
 * A node joined the cluster. A change of leader is not a join.
 *
 * @param node the node
 * @param timestamp the time of the event in milliseconds since 1970
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record NodeJoined(String node, long timestamp) implements ClusterEvent {}
