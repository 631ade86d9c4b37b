package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.event.ClusterEvent;
import io.rulemaker.rules.event.MoveCause;
import io.rulemaker.rules.event.NodeFenced;
import io.rulemaker.rules.event.NodeJoined;
import io.rulemaker.rules.event.NodeLeft;
import io.rulemaker.rules.event.NodeLost;
import io.rulemaker.rules.event.OperationFailed;
import io.rulemaker.rules.event.ResourceMoved;
import io.rulemaker.rules.event.ResourcePromoted;
import io.rulemaker.rules.event.ResourceStarted;
import io.rulemaker.rules.event.ResourceStopped;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.status.RecordedEvent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Converts the event history to the events that custom policies match. */
final class EventFacts {
  private EventFacts() {}

  /**
   * Returns the events of the types that the custom policies match, oldest first. Events after the
   * time of the decision are omitted, so that a CIB can be simulated at an earlier time.
   */
  static List<ClusterEvent> of(Cluster cluster, List<Class<? extends Record>> types) {
    List<ClusterEvent> events = new ArrayList<>();
    if (types.isEmpty()) {
      return events;
    }
    long fromMs = cluster.now * 1000 - ClusterEvent.RETENTION.toMillis();
    long toMs = (cluster.now + 1) * 1000 + RecordedEvent.MAX_AHEAD_MS;
    for (RecordedEvent entry : RecordedEvent.in(cluster.cib)) {
      ClusterEvent event = event(entry, entry.resource(), false);
      boolean current = entry.timeMs() > fromMs && entry.timeMs() < toMs;
      if (current && event != null && types.contains(event.getClass())) {
        events.add(event);
        otherNames(cluster, entry).forEach(name -> events.add(event(entry, name, true)));
      }
    }
    return events;
  }

  /** Returns the event for an entry, or null if its type is not exposed to policies. */
  private static ClusterEvent event(RecordedEvent entry, String name, boolean implied) {
    String node = entry.node();
    long at = entry.timeMs();
    return switch (entry.type()) {
      case NODE_JOINED -> new NodeJoined(node, at);
      case NODE_LEFT -> new NodeLeft(node, at);
      case NODE_LOST -> new NodeLost(node, at);
      case NODE_FENCED -> new NodeFenced(node, at);
      case FAILURE ->
          new OperationFailed(
              name,
              node,
              entry.detail(),
              entry.failure().exitCode(),
              entry.failure().timedOut(),
              entry.failure().exitReason(),
              at,
              implied);
      case START -> new ResourceStarted(name, node, at, implied);
      case STOP -> new ResourceStopped(name, node, at, implied);
      case PROMOTION -> new ResourcePromoted(name, node, at, implied);
      case MOVE ->
          new ResourceMoved(
              name,
              entry.detail(),
              node,
              entry.failover(),
              at,
              implied,
              Objects.requireNonNullElse(entry.cause(), MoveCause.UNKNOWN));
      case RESOURCE_LOST, DEMOTION, FENCING_CAUSE, FENCING_BEGUN, RECOVERY, CONDITION -> null;
    };
  }

  /**
   * Returns the additional resource ids, such as a group or clone, that an event also applies to.
   */
  private static Set<String> otherNames(Cluster cluster, RecordedEvent entry) {
    Resource resource = cluster.resource(entry.resource());
    if (resource == null) {
      resource = cluster.resource(entry.resource() + ":0");
    }
    Set<String> names = new LinkedHashSet<>();
    while (resource != null) {
      names.add(InstanceIds.stripInstanceNumber(resource.id));
      resource = representsParent(resource, entry) ? resource.parent : null;
    }
    names.remove(entry.resource());
    return names;
  }

  /**
   * Returns whether a resource's event also counts for its parent. A group starts or is promoted
   * with its last member, and stops or moves with its first.
   */
  private static boolean representsParent(Resource resource, RecordedEvent entry) {
    if (!(resource.parent instanceof Group group)) {
      return true;
    }
    List<? extends Resource> members = group.primitives();
    return switch (entry.type()) {
      case START, PROMOTION -> resource == members.get(members.size() - 1);
      case STOP, MOVE -> resource == members.get(0);
      default -> true;
    };
  }
}
