package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Role;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the resources that an unfinished transition has stopped. Any change can interrupt a restart
 * or move between its stop and its start. Custom policies must then still see where the resource
 * ran, or the decision would depend on the timing of an unrelated change.
 */
public final class InterruptedStops {
  private final Cluster cluster;

  /** The nodes of the stops, by the name of the resource in events; null until first needed. */
  private Map<String, Set<String>> stops;

  /** The failures since the last completed transition, each as a resource name and a node. */
  private final Set<List<String>> failures = new HashSet<>();

  public InterruptedStops(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns the online node on which an inactive resource was stopped, or null if there is none or
   * the resource is disabled. Anonymous instances share their events, so each stop is returned only
   * once.
   */
  public Node claim(Primitive resource) {
    if (resource.config.requestedRole() == Role.STOPPED || resource.seen.removed()) {
      return null;
    }
    read();
    Set<String> nodes = stops.getOrDefault(LastKnownLocations.name(resource), Set.of());
    for (Iterator<String> names = nodes.iterator(); names.hasNext(); ) {
      Node node = cluster.nodes.named(names.next());
      if (node != null && node.online()) {
        names.remove();
        return node;
      }
    }
    return null;
  }

  /** Returns whether the resource failed on the node that {@link #claim} returned. */
  public boolean hasFailed(Primitive resource, Node node) {
    return failures.contains(List.of(LastKnownLocations.name(resource), node.name));
  }

  private void read() {
    if (stops != null) {
      return;
    }
    stops = new HashMap<>();
    for (RecordedEvent event : RecordedEvent.in(cluster.cib)) {
      switch (event.type()) {
        case STOP -> stopsOf(event).add(event.node());
        case START -> started(stopsOf(event), event.node());
        case FAILURE -> failures.add(List.of(event.resource(), event.node()));
        case RECOVERY -> {
          stops.clear();
          failures.clear();
        }
        default -> {}
      }
    }
  }

  /** Removes the stop that a start completes: that on the same node, or else the oldest. */
  private static void started(Set<String> stopped, String node) {
    if (!stopped.remove(node) && !stopped.isEmpty()) {
      stopped.remove(stopped.iterator().next());
    }
  }

  private Set<String> stopsOf(RecordedEvent event) {
    return stops.computeIfAbsent(event.resource(), name -> new LinkedHashSet<>());
  }
}
