package io.rulemaker.rules.event;

import org.kie.api.definition.type.Expires;
import org.kie.api.definition.type.Role;
import org.kie.api.definition.type.Timestamp;

/**
 * A resource was promoted. A group is promoted with its last member, and a clone with each
 * instance.
 *
 * @param resource the configured id of the primitive, group or clone, without an instance number
 * @param topLevel the outermost group, clone or bundle that contains the resource; otherwise the
 *     resource itself
 * @param node the node on which it was promoted
 * @param timestamp the time of the event in milliseconds since 1970
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record ResourcePromoted(String resource, String topLevel, String node, long timestamp)
    implements ClusterEvent {}
