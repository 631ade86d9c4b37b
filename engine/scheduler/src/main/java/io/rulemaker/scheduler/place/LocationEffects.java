package io.rulemaker.scheduler.place;

import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Discovery;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.LocationPreference;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.PlacementRecorder;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.LinkedHashMap;
import java.util.Map;

/** Applies location preferences to the scores of a resource and its descendants (PL-11, PL-12). */
record LocationEffects(PlacementRecorder recorder) {

  void apply(LocationPreference location) {
    apply(location.resource(), location);
  }

  private void apply(Resource resource, LocationPreference location) {
    applyToTableOf(resource, location);
    if (resource instanceof Group group) {
      applyToMembers(group, location);
    } else if (resource instanceof Clone clone) {
      clone.instances.forEach(instance -> apply(instance, location));
    } else if (resource instanceof Bundle bundle) {
      for (Bundle.Replica replica : bundle.replicas) {
        apply(replica.container(), location);
        if (replica.address() != null) {
          apply(replica.address(), location);
        }
      }
    }
  }

  /**
   * Applies a location preference to a group's members. In a colocated group, only the first member
   * gets the scores, because the other members follow it. The other members get a score of 0 on the
   * same nodes, which allows them to run there and sets their probe mode.
   */
  private void applyToMembers(Group group, LocationPreference location) {
    LocationPreference forOthers = group.colocated() ? withoutScores(location) : location;
    for (Resource member : group.members) {
      apply(member, member == group.members.get(0) ? location : forOthers);
    }
  }

  private static LocationPreference withoutScores(LocationPreference location) {
    Map<Node, Integer> zeros = new LinkedHashMap<>();
    location.scores().keySet().forEach(node -> zeros.put(node, 0));
    return new LocationPreference(
        location.id(), location.resource(), zeros, location.role(), location.discovery());
  }

  private void applyToTableOf(Resource resource, LocationPreference location) {
    if (!applyToTable(resource.placement.nextRole(), resource.placement.allowed(), location)) {
      return;
    }
    if (location.discovery() == Discovery.EXCLUSIVE && !location.scores().isEmpty()) {
      resource.placement.enableExclusiveDiscovery();
    }
    location
        .scores()
        .forEach((node, score) -> recorder.contributed(resource, node, score, location.id()));
  }

  /**
   * Applies a location preference to one table (PL-11). A node that is not yet in the table is
   * added with exactly the preference's score, without its base score.
   *
   * @param nextRole the next role of the table's resource
   * @return false if the preference applies to a different role
   */
  static boolean applyToTable(Role nextRole, NodeTable table, LocationPreference location) {
    if (location.role() != Role.UNKNOWN && location.role() != nextRole) {
      return false;
    }
    for (Map.Entry<Node, Integer> entry : location.scores().entrySet()) {
      Node node = entry.getKey();
      if (table.contains(node)) {
        table.add(node, entry.getValue());
      } else {
        table.put(node, entry.getValue());
      }
      if (table.discovery(node).compareTo(location.discovery()) < 0) {
        table.setDiscovery(node, location.discovery());
      }
    }
    return true;
  }
}
