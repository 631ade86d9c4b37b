package io.rulemaker.analysis.verify;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Booleans;
import io.rulemaker.cib.value.Score;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Resource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds cycles of mandatory colocations, in which no resource can be placed first, and pairs of
 * resources that are required to be both together and apart.
 */
final class ColocationCycles {
  private record Pair(String dependent, String primary) {}

  private final Cluster cluster;
  private final ResourceNames names;
  private final Cycles<String> cycles = new Cycles<>();
  private final Map<Pair, Element> constraints = new LinkedHashMap<>();
  private final Map<Pair, Element> apart = new HashMap<>();
  private final Set<Group> drawn = new HashSet<>();

  ColocationCycles(Cluster cluster, ResourceNames names) {
    this.cluster = cluster;
    this.names = names;
  }

  void check(Element section) {
    for (Element colocation : section.children("rsc_colocation")) {
      if (colocation.has("rsc-role") || colocation.has("with-rsc-role")) {
        // A colocation with a role is a preference between instances, which is valid in both
        // directions.
        continue;
      }
      if (colocation.child("resource_set") != null) {
        sets(colocation);
        continue;
      }
      for (Resource dependent : names.resources(colocation.get("rsc"))) {
        for (Resource primary : names.resources(colocation.get("with-rsc"))) {
          pair(colocation, score(colocation, 0), dependent, primary);
        }
      }
    }
    checkContradictions();
    for (List<String> cycle : cycles.find()) {
      report(new LinkedHashSet<>(cycle));
    }
  }

  private int score(Element element, int absent) {
    String text = element.get("score");
    return text == null ? absent : cluster.options().score(text).orElse(0);
  }

  /**
   * Adds the colocations of sequential sets, in which each member depends on its predecessor
   * (PL-23).
   */
  private void sets(Element colocation) {
    for (Element written : colocation.children("resource_set")) {
      Element set = cluster.document.resolve(written);
      if (set == null || set.has("role") || Booleans.isFalse(set.get("sequential"))) {
        continue;
      }
      List<Resource> members = names.members(set);
      int score = score(set, score(colocation, 0));
      for (int i = 1; i < members.size(); i++) {
        pair(colocation, score, members.get(i), members.get(i - 1));
      }
    }
  }

  private void pair(Element colocation, int score, Resource dependent, Resource primary) {
    Pair pair = new Pair(first(dependent), last(primary));
    if (score >= Score.INFINITY) {
      cycles.add(pair.dependent(), pair.primary());
      constraints.putIfAbsent(pair, colocation);
    } else if (score <= -Score.INFINITY) {
      apart.putIfAbsent(pair, colocation);
    }
  }

  /**
   * Returns the id that represents a dependent: for a group its first member, which the others
   * follow.
   */
  private String first(Resource dependent) {
    return dependent instanceof Group group ? draw(group).members.get(0).id : dependent.id;
  }

  /** Returns the id that represents a primary: for a group its last member. */
  private String last(Resource primary) {
    if (!(primary instanceof Group group)) {
      return primary.id;
    }
    return draw(group).members.get(group.members.size() - 1).id;
  }

  private Group draw(Group group) {
    if (group.colocated && drawn.add(group)) {
      for (int i = 1; i < group.members.size(); i++) {
        cycles.add(group.members.get(i).id, group.members.get(i - 1).id);
      }
    }
    return group;
  }

  private void checkContradictions() {
    for (Map.Entry<Pair, Element> entry : apart.entrySet()) {
      Pair pair = entry.getKey();
      Element together = constraints.get(pair);
      if (together == null) {
        together = constraints.get(new Pair(pair.primary(), pair.dependent()));
      }
      if (together != null) {
        cluster.error(
            entry.getValue(),
            "["
                + pair.dependent()
                + "] must run apart from ["
                + pair.primary()
                + "], but ["
                + together.id()
                + "] requires them to run together",
            "remove one of the constraints");
      }
    }
  }

  private void report(Set<String> cycle) {
    Set<String> ids = new LinkedHashSet<>();
    Element where = null;
    for (Map.Entry<Pair, Element> entry : constraints.entrySet()) {
      if (cycle.contains(entry.getKey().dependent()) && cycle.contains(entry.getKey().primary())) {
        where = where == null ? entry.getValue() : where;
        ids.add(entry.getValue().id());
      }
    }
    cluster.warn(
        where,
        "mandatory colocations "
            + ids
            + " form a cycle through "
            + cycle
            + ": the placement order is undefined",
        "remove one of them: a colocation only needs one direction");
  }
}
