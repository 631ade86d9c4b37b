package io.rulemaker.scheduler.place;

import com.google.common.collect.Sets;
import com.google.common.graph.Traverser;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Ordering;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.model.Tasks;
import io.rulemaker.scheduler.status.InterruptedStops;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What an assignment does to the top-level resources of a cluster, which are given by ID. */
@NullMarked
final class PlannedMoves {
  private static final int MANDATORY = Kind.FORCE | Kind.NEED | Kind.NEED_PROMOTED | Kind.BLOCK;

  private static final Set<Task> STEPS =
      Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM);

  /** The resources that change their nodes or their primary, in the order of the assignment. */
  final Set<String> moving = new LinkedHashSet<>();

  /** The resources, and their instances, whose start, stop, migration or recovery has begun. */
  final Set<String> underWay = new HashSet<>();

  /** The resources that have failed, were lost, or will no longer run or have a primary. */
  final Set<String> impaired = new HashSet<>();

  /** The resources that a mandatory preference, such as an operator's move, sends elsewhere. */
  final Set<String> mandated = new HashSet<>();

  /** The IDs of the instances that change their node, by clone. */
  final Map<String, List<String>> movingInstances = new HashMap<>();

  /** The resources and instances that have no runnable action; see {@link #findBlocked}. */
  final Set<String> blocked = new HashSet<>();

  /** The primitives that make each entry of {@link #underWay} true. */
  private final Map<String, List<Primitive>> begun = new HashMap<>();

  private final Map<String, Set<String>> prerequisites = new HashMap<>();

  /** Reads a cluster whose resources are all assigned. */
  PlannedMoves(Cluster assigned) {
    InterruptedStops stops = new InterruptedStops(assigned);
    assigned.resources.stream()
        .filter(top -> !top.config.fenceDevice())
        .forEach(top -> classify(top, stops));
    assigned.colocations.stream()
        .filter(Colocation::mandatory)
        .forEach(each -> addPrerequisite(each.dependent(), each.primary()));
    assigned.orderings.forEach(this::addPrerequisite);
  }

  private void classify(Resource top, InterruptedStops stops) {
    List<Primitive> parts = top.primitives();
    Set<Node> from = currentNodes(parts, part -> true);
    Set<Node> to = nextNodes(parts, part -> true);
    Set<Node> primaries = currentNodes(parts, part -> part.role() == Role.PROMOTED);
    Set<Node> nextPrimaries = nextNodes(parts, part -> part.nextRole() == Role.PROMOTED);
    List<Primitive> leaving = parts.stream().filter(PlannedMoves::changesNode).toList();
    if (isExchanged(from, to) || isExchanged(primaries, nextPrimaries) || !leaving.isEmpty()) {
      moving.add(top.id);
    }
    if (leaving.stream().anyMatch(part -> part.placement.assignedScore() >= Score.INFINITY)) {
      mandated.add(top.id);
    }
    if (top instanceof Clone clone) {
      movingInstances.put(
          top.id,
          clone.instances.stream()
              .filter(instance -> instance.primitives().stream().anyMatch(leaving::contains))
              .map(instance -> instance.id)
              .toList());
    }
    boolean stopsPart =
        !top.hasInstances()
            && parts.stream().anyMatch(p -> p.seen.active() && p.placement.assigned() == null);
    if (stopsPart
        || (!from.isEmpty() && to.isEmpty())
        || (!primaries.isEmpty() && nextPrimaries.isEmpty())
        || !from.stream().allMatch(Node::isOnlineAndClean)
        || parts.stream().anyMatch(Primitive::hasFailed)) {
      impaired.add(top.id);
    }
    if (primaries.isEmpty() && !nextPrimaries.isEmpty()) {
      parts.stream()
          .filter(part -> part.nextRole() == Role.PROMOTED)
          .forEach(part -> begin(top.id, part));
    }
    for (Primitive part : parts) {
      if (isUnderWay(part, stops)) {
        begin(top.id, part);
        begin(part.parent instanceof Group instance ? instance.id : part.id, part);
      }
    }
  }

  private void begin(String id, Primitive part) {
    underWay.add(id);
    begun.computeIfAbsent(id, unused -> new ArrayList<>()).add(part);
  }

  /** Finds the moves that cannot begin or continue, once the cluster's actions are ordered. */
  void findBlocked(Cluster planned) {
    underWay.removeIf(
        id -> begun.getOrDefault(id, List.of()).stream().noneMatch(PlannedMoves::advances));
    for (Resource top : planned.resources) {
      Stream.concat(Stream.of(top), top.children().stream())
          .filter(each -> each.primitives().stream().noneMatch(PlannedMoves::advances))
          .forEach(each -> blocked.add(each.id));
    }
  }

  private static boolean advances(Primitive part) {
    return isBusy(part)
        || part.plan.actions.stream()
            .anyMatch(
                action ->
                    action.required()
                        && action.runnable()
                        && !action.pseudo()
                        && STEPS.contains(action.task()));
  }

  private static boolean isBusy(Primitive part) {
    Task pending = part.seen.pendingTask();
    return part.seen.startPending()
        || (pending != null && pending != Task.MONITOR && pending != Task.NOTIFY);
  }

  private static boolean changesNode(Primitive part) {
    Node next = part.placement.assigned();
    return part.seen.active() && next != null && !part.seen.activeOn.contains(next);
  }

  private static boolean isUnderWay(Primitive part, InterruptedStops stops) {
    boolean recovers =
        part.hasFailed()
            && part.isManaged()
            && !part.isBlocked()
            && part.placement.assigned() != null;
    return recovers
        || isBusy(part)
        || part.migrationTarget() != null
        || !part.seen.danglingSources.isEmpty()
        || (!part.seen.active() && part.placement.assigned() != null && stops.claim(part) != null);
  }

  private static boolean isExchanged(Set<Node> before, Set<Node> after) {
    return !after.containsAll(before) && !before.containsAll(after);
  }

  private static Set<Node> currentNodes(List<Primitive> parts, Predicate<Primitive> filter) {
    Set<Node> nodes = new HashSet<>();
    parts.stream().filter(filter).forEach(part -> nodes.addAll(part.seen.activeOn));
    return nodes;
  }

  private static Set<Node> nextNodes(List<Primitive> parts, Predicate<Primitive> filter) {
    Set<Node> nodes = new HashSet<>();
    parts.stream()
        .filter(part -> filter.test(part) && part.placement.assigned() != null)
        .forEach(part -> nodes.add(part.placement.assigned()));
    return nodes;
  }

  private void addPrerequisite(Ordering ordering) {
    Resource first = ordering.firstResource();
    Resource then = ordering.thenResource();
    if (ordering.isBetweenResources() && (ordering.kinds() & MANDATORY) != 0) {
      boolean reversed = Tasks.deactivates(ordering.thenTask());
      addPrerequisite(reversed ? first : then, reversed ? then : first);
    }
  }

  private void addPrerequisite(Resource dependent, Resource prerequisite) {
    prerequisites
        .computeIfAbsent(dependent.rootIncludingBundle().id, id -> new HashSet<>())
        .add(prerequisite.rootIncludingBundle().id);
  }

  /** Returns some resources and all that they need, directly or not. */
  Set<String> withPrerequisites(Set<String> resources) {
    return Sets.newHashSet(
        Traverser.<String>forGraph(id -> prerequisites.getOrDefault(id, Set.of()))
            .breadthFirst(resources));
  }

  /** Divides the moving resources into those that can only move together. */
  List<Set<String>> units() {
    Map<String, Set<String>> unitOf = new HashMap<>();
    moving.forEach(id -> unitOf.put(id, new HashSet<>(Set.of(id))));
    for (String id : moving) {
      for (String needed : withPrerequisites(Set.of(id))) {
        Set<String> unit = unitOf.getOrDefault(id, Set.of());
        Set<String> other = unitOf.get(needed);
        if (other != null && !unit.contains(needed)) {
          unit.addAll(other);
          other.forEach(each -> unitOf.put(each, unit));
        }
      }
    }
    return moving.stream().map(id -> unitOf.getOrDefault(id, Set.of())).distinct().toList();
  }
}
