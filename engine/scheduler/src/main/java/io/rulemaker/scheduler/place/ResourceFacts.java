package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.ResourceKind;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.status.FailCounts;
import java.util.ArrayList;
import java.util.List;

/** Builds the facts about a resource. Built-in rules and user policies see the same facts. */
final class ResourceFacts {
  private final Cluster cluster;
  private final List<Node> failedOn;

  ResourceFacts(Cluster cluster) {
    this.cluster = cluster;
    this.failedOn = FailCounts.nodes(cluster);
  }

  static ConfiguredResource configured(Cluster cluster, Resource resource) {
    return new ConfiguredResource(
        resource.id,
        kind(resource),
        resource.config.agent().toString(),
        resource.parent == null ? "" : resource.parent.id,
        resource.config.priority(),
        resource.isManaged(),
        resource.config.stickiness(),
        cluster.migrationThreshold(resource),
        resource instanceof Primitive && !resource.isUnique() ? resource.top().id : "");
  }

  /** Returns a fact for each node on which the primitive is active. */
  static List<Running> running(Primitive primitive) {
    ResourceRole role = role(primitive.role());
    return primitive.seen.activeOn.stream()
        .map(node -> new Running(primitive.id, node.name, role, primitive.hasFailed(), false))
        .toList();
  }

  /** Returns the primitive's positive fail counts, except those about to be cleared. */
  List<FailCount> failures(Primitive primitive) {
    List<FailCount> failures = new ArrayList<>(0);
    for (Node node : failedOn) {
      int count = FailCounts.of(cluster, primitive, node, true, true);
      if (count > 0 && !isClearing(primitive, node)) {
        failures.add(
            new FailCount(primitive.id, node.name, count, primitive.seen.failureIgnored()));
      }
    }
    return failures;
  }

  private static boolean isClearing(Primitive primitive, Node node) {
    return !Actions.withTask(primitive, Task.CLEAR_FAILCOUNT, node).isEmpty();
  }

  /** Converts the role of an active resource to the role type used in rule facts. */
  static ResourceRole role(Role role) {
    return switch (role) {
      case PROMOTED -> ResourceRole.PROMOTED;
      case UNPROMOTED -> ResourceRole.UNPROMOTED;
      default -> ResourceRole.STARTED;
    };
  }

  private static ResourceKind kind(Resource resource) {
    if (resource instanceof Primitive) {
      return ResourceKind.PRIMITIVE;
    }
    if (resource instanceof Group) {
      return ResourceKind.GROUP;
    }
    return resource instanceof Clone ? ResourceKind.CLONE : ResourceKind.BUNDLE;
  }
}
