package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Problem.Code;
import io.rulemaker.scheduler.model.Resource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds cycles of mandatory colocations, in which no resource can be placed first, and pairs of
 * resources that are required to be both together and apart.
 */
final class ColocationCycles {

  private final Cluster cluster;
  private final Cycles<String> cycles = new Cycles<>();

  private final Map<Cycles.Edge<String>, Element> apart = new HashMap<>();
  private final Set<Group> expandedGroups = new HashSet<>();

  ColocationCycles(Cluster cluster) {
    this.cluster = cluster;
  }

  void check() {
    // Role-specific colocations may point in both directions without forming a cycle.
    Pair.colocated(cluster).stream()
        .filter(pair -> pair.leftRole().isEmpty() && pair.rightRole().isEmpty())
        .forEach(this::add);
    apart.forEach(this::checkContradiction);
    cycles.find().forEach(this::report);
  }

  private void add(Pair colocation) {
    String from = first(colocation.left());
    String to = last(colocation.right());
    if (colocation.score() >= Score.INFINITY) {
      cycles.add(from, to, colocation.constraint());
    } else if (colocation.score() <= -Score.INFINITY) {
      apart.putIfAbsent(new Cycles.Edge<>(from, to), colocation.constraint());
    }
  }

  /**
   * Returns the graph vertex for a dependent resource. A group is represented by its first member.
   */
  private String first(Resource dependent) {
    return dependent instanceof Group group
        ? addMemberEdges(group).members.get(0).id
        : dependent.id;
  }

  /** Returns the graph vertex for a primary resource. A group is represented by its last member. */
  private String last(Resource primary) {
    if (!(primary instanceof Group group)) {
      return primary.id;
    }
    return addMemberEdges(group).members.get(group.members.size() - 1).id;
  }

  private Group addMemberEdges(Group group) {
    if (group.colocated() && expandedGroups.add(group)) {
      for (int i = 1; i < group.members.size(); i++) {
        cycles.add(group.members.get(i).id, group.members.get(i - 1).id);
      }
    }
    return group;
  }

  private void checkContradiction(Cycles.Edge<String> pair, Element antiColocation) {
    Element together = cycles.constraint(pair.from(), pair.to());
    if (together == null) {
      together = cycles.constraint(pair.to(), pair.from());
    }
    if (together != null) {
      cluster.error(
          Code.CONFLICTING_CONSTRAINTS,
          antiColocation,
          "'%s' must run apart from '%s', but '%s' requires them to run together"
              .formatted(pair.from(), pair.to(), together.id()),
          "remove one of the constraints");
    }
  }

  private void report(Set<String> cycle) {
    Collection<Element> constraints = cycles.constraintsWithin(cycle).values();
    cluster.warn(
        Code.CYCLE,
        constraints.stream().findFirst().orElse(null),
        "mandatory colocations %s form a cycle through %s: the placement order is undefined"
            .formatted(constraints.stream().map(Element::id).distinct().toList(), cycle),
        "remove one of them: a colocation only needs one direction");
  }
}
