package io.rulemaker.controller;

import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Options;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.status.Obligations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * How the resources of a decision depend on each other, whether or not they have actions.
 * Primitives are identified without instance numbers.
 *
 * @param prerequisites for each primitive, those that it is directly ordered after or colocated
 *     with, or was while it is being deleted or has a running action
 * @param coupledClones the clone of each primitive whose instances affect each other, because they
 *     are promotable, ordered or notified
 * @param independentClones the primitives of all other clones
 * @param promotable the primitives of the promotable clones
 * @param notified the primitives of the clones with notifications
 * @param consumers the primitives that use node capacity, or may because they were deleted; empty
 *     if the placement ignores capacity
 * @param failed the primitives that need recovery
 * @param migrationSteps the next step of each interrupted live migration of a healthy resource
 * @param impliedRestarts the planned restarts that the activation of each primitive requires
 */
public record Dependencies(
    Map<String, Set<String>> prerequisites,
    Map<String, String> coupledClones,
    Set<String> independentClones,
    Set<String> promotable,
    Set<String> notified,
    Set<String> consumers,
    Set<String> failed,
    List<RunningAction> migrationSteps,
    Map<String, List<ImpliedRestart>> impliedRestarts,
    boolean concurrentFencing) {

  /** Extracts the dependencies from the working set of a decision. */
  public static Dependencies of(Cluster cluster) {
    var found =
        new Dependencies(
            new HashMap<>(),
            new HashMap<>(),
            new HashSet<>(),
            new HashSet<>(),
            new HashSet<>(),
            new HashSet<>(),
            new HashSet<>(),
            new ArrayList<>(),
            ImpliedRestart.byPrerequisite(cluster),
            cluster.options().concurrentFencing);
    cluster.primitives().forEach(each -> found.classify(each, cluster.options()));
    Map<Resource, Set<String>> members = new IdentityHashMap<>();
    Function<Resource, Set<String>> ids =
        resource -> members.computeIfAbsent(resource, Dependencies::primitivesOf);
    cluster.colocations.forEach(
        each -> found.add(ids.apply(each.dependent()), ids.apply(each.primary())));
    cluster.orderings.forEach(each -> found.addOrdering(each, ids));
    for (Obligations.Relation relation : Obligations.of(cluster).relations()) {
      found.add(Set.of(relation.dependent()), Set.of(relation.prerequisite()));
    }
    return found;
  }

  /** Returns whether a primitive depends on another one, directly or not. */
  public boolean dependsOn(String dependent, String prerequisite) {
    return closure(prerequisites, dependent).contains(prerequisite);
  }

  /** Returns everything that can be reached from a primitive, other than itself. */
  static Set<String> closure(Map<String, Set<String>> edges, String start) {
    Set<String> reached = new HashSet<>();
    Deque<String> next = new ArrayDeque<>(List.of(start));
    while (!next.isEmpty()) {
      edges.getOrDefault(next.remove(), Set.of()).stream().filter(reached::add).forEach(next::add);
    }
    reached.remove(start);
    return reached;
  }

  static Set<String> primitivesOf(Resource resource) {
    return resource.primitives().stream()
        .map(each -> InstanceIds.stripInstanceNumber(each.id))
        .collect(Collectors.toSet());
  }

  private void classify(Primitive primitive, Options options) {
    String id = InstanceIds.stripInstanceNumber(primitive.id);
    Clone clone = primitive.enclosingClone();
    if (clone != null
        && (clone.notifies()
            || clone.config.promotable()
            || Booleans.isTrue(clone.config.meta("ordered")))) {
      coupledClones.put(id, clone.id);
    } else if (clone != null) {
      independentClones.add(id);
    }
    if (clone != null && clone.config.promotable()) {
      promotable.add(id);
    }
    if (clone != null && clone.notifies()) {
      notified.add(id);
    }
    if (options.placementStrategy != Options.Placement.DEFAULT
        && (primitive.seen.removed() || !primitive.config.utilization().isEmpty())) {
      consumers.add(id);
    }
    if (primitive.hasFailed()) {
      failed.add(id);
    } else if (primitive.mayMigrate()) {
      addMigrationSteps(primitive);
    }
  }

  private void addMigrationSteps(Primitive primitive) {
    String id = primitive.historyId();
    primitive.seen.danglingSources.forEach(
        source -> migrationSteps.add(new RunningAction(Task.STOP, id, source.name, null, false)));
    var route = primitive.seen.migrationRoute();
    if (!route.isEmpty()
        && route.get(0).isOnlineAndClean()
        && Set.copyOf(route).equals(Set.copyOf(primitive.seen.activeOn))) {
      migrationSteps.add(
          new RunningAction(Task.MIGRATE_FROM, id, route.get(1).name, route.get(0).name, false));
    }
  }

  private void addOrdering(Ordering ordering, Function<Resource, Set<String>> ids) {
    Resource first = ordering.firstResource();
    Resource then = ordering.thenResource();
    // With clone-min or require-all=false, a pseudo-action stands between the resources.
    if (first != null && then == null && (ordering.kinds() & Kind.MIN) != 0) {
      add(Set.of(ordering.then().key), ids.apply(first));
    } else if (first == null && then != null && prerequisites.containsKey(ordering.first().key)) {
      add(ids.apply(then), Set.of(ordering.first().key));
    } else if (ordering.isBetweenResources()) {
      boolean reversed = Tasks.deactivates(ordering.thenTask());
      add(ids.apply(reversed ? first : then), ids.apply(reversed ? then : first));
    }
  }

  private void add(Set<String> dependents, Set<String> required) {
    dependents.forEach(
        id -> prerequisites.computeIfAbsent(id, any -> new HashSet<>()).addAll(required));
  }
}
