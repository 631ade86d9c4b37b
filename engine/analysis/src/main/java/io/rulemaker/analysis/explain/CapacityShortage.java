package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.place.ColocationLists;
import java.util.List;
import java.util.stream.Stream;

/** Finds what a node lacks for a resource that is banned for its utilization, and what uses it. */
record CapacityShortage(Cluster cluster, Resource resource, Node node) {
  private static final int MAX_NAMED = 3;

  String describe() {
    String attribute = attribute();
    if (attribute == null) {
      return "%s has insufficient capacity for %s and its colocated resources"
          .formatted(node.name, resource.id);
    }
    List<String> users = occupants(attribute).map(each -> each.id).toList();
    String used =
        users.size() > MAX_NAMED ? users.size() + " other resources" : String.join(", ", users);
    return "%s requires %s=%s, but %s has only %s available (utilization)%s"
        .formatted(
            resource.id,
            attribute,
            need(resource, attribute),
            node.name,
            Math.max(0, node.remaining.getOrDefault(attribute, 0)),
            users.isEmpty() ? "" : "; the rest is used by " + used);
  }

  /** Returns whether a conclusion sets one of the amounts that do not fit together. */
  boolean involves(CapacityDemand demand) {
    String attribute = attribute();
    Stream<? extends Resource> own =
        attribute != null
            ? Stream.of(resource)
            : Stream.concat(
                    Stream.of(resource.top()),
                    ColocationLists.primaryColocations(resource).stream()
                        .filter(by -> by.score() >= Score.INFINITY)
                        .map(Colocation::dependent))
                .flatMap(each -> each.primitives().stream());
    return (attribute == null || attribute.equals(demand.attribute()))
        && Stream.concat(own, occupants(demand.attribute()))
            .anyMatch(each -> FiredRules.concerns(demand.resource(), each));
  }

  /** Returns an attribute that is short; null if the resource would fit without its dependents. */
  private String attribute() {
    return resource.config.utilization().keySet().stream()
        .filter(name -> need(resource, name) > node.remaining.getOrDefault(name, 0))
        .sorted()
        .findFirst()
        .orElse(null);
  }

  /** Returns the resources that use the capacity; none if even the empty node is too small. */
  private Stream<Primitive> occupants(String attribute) {
    return need(resource, attribute) > node.utilization.getOrDefault(attribute, 0)
        ? Stream.empty()
        : cluster.primitives().stream()
            .filter(each -> each.placement.assigned() == node && need(each, attribute) > 0);
  }

  private static int need(Resource user, String attribute) {
    return user.config.utilization().getOrDefault(attribute, 0);
  }
}
