package io.rulemaker.rules.event;

import org.kie.api.definition.type.Expires;
import org.kie.api.definition.type.Role;
import org.kie.api.definition.type.Timestamp;

/**
 * A resource started. A group has this event when its last member starts, and a clone whenever an
 * instance starts.
 *
 * @param resource the primitive, group or clone; instances of an anonymous clone have no number
 * @param node the node on which it started
 * @param timestamp the time of the event in milliseconds since 1970
 * @param implied whether the event repeats that of a primitive under the name of its group or
 *     clone; only a pattern that selects a resource by name matches it
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record ResourceStarted(String resource, String node, long timestamp, boolean implied)
    implements ClusterEvent {}
