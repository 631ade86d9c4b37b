package io.rulemaker.scheduler.place;

import static io.rulemaker.cib.value.InstanceIds.stripInstanceNumber;

import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.fact.ConfiguredResource;
import io.rulemaker.rules.fact.FailCount;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.request.Actions;
import io.rulemaker.scheduler.status.FailCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds the facts about a resource. Built-in rules and custom policies see the same facts. */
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
        resource.kind(),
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
    ResourceRole role = role(primitive, primitive.role());
    return primitive.seen.activeOn.stream()
        .map(node -> fact(primitive, node, role, Stage.ACTIVE, primitive.hasFailed()))
        .toList();
  }

  private enum Stage {
    PLANNED,
    ACTIVE,
    LOST
  }

  private static Running fact(
      Primitive primitive, Node node, ResourceRole role, Stage stage, boolean failed) {
    List<String> partOf = ResourceNames.enclosing(primitive);
    boolean lost = stage == Stage.LOST;
    boolean planned = stage == Stage.PLANNED;
    return new Running(
        primitive.id, node.name, role, failed, lost, planned, partOf, /* implied= */ false);
  }

  /** Returns the fact for a primitive that was active on a node when that node was lost. */
  static Running lost(Primitive primitive, Node node, Role role) {
    return fact(primitive, node, role(primitive, role), Stage.LOST, /* failed= */ false);
  }

  /** Returns the fact for a primitive that is inactive, but expected to start on a node. */
  static Running starting(Primitive primitive, Node node, boolean failed) {
    return fact(primitive, node, role(primitive, Role.STARTED), Stage.PLANNED, failed);
  }

  /** Returns the fact for a primitive's assigned node; empty if it will be stopped. */
  static List<Running> planned(Primitive primitive) {
    Node node = primitive.placement.assigned();
    Role role = primitive.placement.nextRole();
    if (node == null || role == Role.STOPPED) {
      return List.of();
    }
    boolean starts = primitive.hasFailed() || !primitive.seen.activeOn.contains(node);
    Stage stage = starts ? Stage.PLANNED : Stage.ACTIVE;
    return List.of(fact(primitive, node, role(primitive, role), stage, /* failed= */ false));
  }

  /**
   * Returns the fail counts of all primitives of a top-level resource. The instances of an
   * anonymous clone share one count per node, so only one instance reports it directly, preferably
   * the instance active on that node. The facts of the other instances are marked {@code implied}.
   */
  List<FailCount> failuresOfParts(Resource top) {
    if (failedOn.isEmpty()) {
      return List.of();
    }
    List<FailCount> all = new ArrayList<>();
    top.primitives().forEach(primitive -> all.addAll(failures(primitive)));
    all.sort(Comparator.comparing(failure -> !isActive(failure)));
    Set<Map.Entry<String, String>> counted = new HashSet<>();
    all.replaceAll(
        each ->
            cluster.resource(each.resource()).isUnique()
                    || counted.add(Map.entry(stripInstanceNumber(each.resource()), each.node()))
                ? each
                : new FailCount(each.resource(), each.node(), each.count(), each.ignored(), true));
    return all;
  }

  private boolean isActive(FailCount failure) {
    Node node = cluster.nodes.named(failure.node());
    return cluster.resource(failure.resource()).seen.activeOn.contains(node);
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

  private static ResourceRole role(Primitive primitive, Role role) {
    return switch (role) {
      case PROMOTED -> ResourceRole.PROMOTED;
      case UNPROMOTED -> ResourceRole.UNPROMOTED;
      // A promotable instance is recorded as Started until a monitor reports its role, so treat it
      // as Unpromoted.
      default -> primitive.config.promotable() ? ResourceRole.UNPROMOTED : ResourceRole.STARTED;
    };
  }
}
