package io.rulemaker.rules.event;

import org.kie.api.definition.type.Expires;
import org.kie.api.definition.type.Role;
import org.kie.api.definition.type.Timestamp;

/**
 * An operation on a primitive failed or timed out. Each failure is one event, whatever contains the
 * primitive.
 *
 * @param resource the configured id of the primitive, without an instance number
 * @param topLevel the outermost group, clone or bundle that contains the resource; otherwise the
 *     resource itself
 * @param node the node on which it failed
 * @param operation the operation, such as {@code monitor}, {@code start} or {@code stop}
 * @param timestamp the time of the event in milliseconds since 1970
 */
@Role(Role.Type.EVENT)
@Timestamp("timestamp")
@Expires(ClusterEvent.EXPIRY)
public record OperationFailed(
    String resource, String topLevel, String node, String operation, long timestamp)
    implements ClusterEvent {}
