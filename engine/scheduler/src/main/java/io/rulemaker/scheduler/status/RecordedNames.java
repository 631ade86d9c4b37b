package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps a history entry to the resources it may belong to, by id or history name, in reverse
 * configuration order (AC-24). All instances of an anonymous clone share one name, so instances
 * that cannot be affected are skipped on each node: those that are not active there, not removed,
 * and have an unchanged agent.
 */
final class RecordedNames {
  private final RecordedHistories recorded;
  private final Map<String, List<Primitive>> byName = new HashMap<>();
  private final Map<String, List<Primitive>> removedByName = new HashMap<>();
  private final Map<String, List<Primitive>> activeByName = new HashMap<>();

  /**
   * Indexed by interned name: the resource with that name, if it is the only one and is not
   * removed.
   */
  private Primitive[] only = {};

  private int[] uniqueMatchAgents = {};
  private boolean[] known = {};

  /** Indexed by interned name: whether a resource with that name is active on the current node. */
  private boolean[] activeHere = {};

  RecordedNames(Cluster cluster, RecordedHistories recorded) {
    this.recorded = recorded;
    List<Primitive> all = new ArrayList<>();
    for (Resource resource : cluster.resources) {
      all.addAll(resource.primitives());
    }
    for (int i = all.size() - 1; i >= 0; i--) {
      register(byName, all.get(i));
      if (all.get(i).seen.removed()) {
        register(removedByName, all.get(i));
      }
    }
  }

  private static void register(Map<String, List<Primitive>> map, Primitive primitive) {
    map.computeIfAbsent(primitive.id, name -> new ArrayList<>(1)).add(primitive);
    String recorded = primitive.seen.historyName();
    if (recorded != null && !recorded.equals(primitive.id)) {
      map.computeIfAbsent(recorded, name -> new ArrayList<>(1)).add(primitive);
    }
  }

  /** Sets the node whose entries are processed next. */
  void enter(Node node) {
    activeByName.clear();
    Arrays.fill(activeHere, false);
    for (Primitive primitive : node.active) {
      register(activeByName, primitive);
    }
    for (String name : activeByName.keySet()) {
      int number = recorded.internName(name);
      if (number >= activeHere.length) {
        activeHere = Arrays.copyOf(activeHere, Math.max(number + 1, 2 * activeHere.length));
      }
      activeHere[number] = true;
    }
  }

  /**
   * Returns whether an entry can be skipped: it belongs to exactly one resource, whose agent is
   * unchanged and which is not active on the node.
   *
   * @param name the interned number of the history id
   * @param agent the interned number of the recorded agent
   */
  boolean settled(int name, int agent) {
    if (name >= known.length || !known[name]) {
      findUniqueMatch(name);
    }
    return only[name] != null
        && uniqueMatchAgents[name] == agent
        && !(name < activeHere.length && activeHere[name]);
  }

  private void findUniqueMatch(int name) {
    if (name >= known.length) {
      int length = Math.max(name + 1, 2 * known.length);
      only = Arrays.copyOf(only, length);
      uniqueMatchAgents = Arrays.copyOf(uniqueMatchAgents, length);
      known = Arrays.copyOf(known, length);
    }
    known[name] = true;
    List<Primitive> all = byName.getOrDefault(recorded.name(name), List.of());
    if (all.size() == 1 && !all.get(0).seen.removed()) {
      only[name] = all.get(0);
      uniqueMatchAgents[name] = recorded.number(all.get(0).config.agent());
    }
  }

  /**
   * Returns the resources that an entry on the current node may affect.
   *
   * @param name the interned number of the history id
   * @param agent the interned number of the recorded agent
   */
  List<Primitive> concerned(int name, int agent) {
    String id = recorded.name(name);
    List<Primitive> all = byName.getOrDefault(id, List.of());
    if (all.size() < 2) {
      return all;
    }
    // Instances share their agent: if one changed, all did.
    if (!all.get(0).config.agent().equals(recorded.agent(agent)) || removedByName.containsKey(id)) {
      return all;
    }
    return activeByName.getOrDefault(id, List.of());
  }
}
