package io.rulemaker.scheduler.status;

import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps a history entry to the resources that it may belong to, by id or history name, in reverse
 * configuration order (AC-24).
 *
 * <p>All instances of an anonymous clone share one name. To save time, only the instances that are
 * active on the node are returned. All instances are returned if the agent has changed or an
 * instance was removed.
 */
final class RecordedNames {
  private static final int UNKNOWN = -1;
  private static final int AMBIGUOUS = -2;

  private final RecordedHistories recorded;
  private final Map<String, List<Primitive>> byName = new HashMap<>();
  private final Map<String, List<Primitive>> removedByName = new HashMap<>();
  private final Map<String, List<Primitive>> activeByName = new HashMap<>();

  /**
   * Indexed by interned name: the interned agent of the resource with that name. The value is
   * UNKNOWN until the name is looked up, and AMBIGUOUS if the name does not match exactly one
   * configured resource.
   */
  private int[] agentOfOnlyMatch = {};

  /** The interned names of the resources that are active on the current node. */
  private final BitSet activeHere = new BitSet();

  RecordedNames(Cluster cluster, RecordedHistories recorded) {
    this.recorded = recorded;
    List<Primitive> all = cluster.primitives();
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
    activeHere.clear();
    for (Primitive primitive : node.active) {
      register(activeByName, primitive);
    }
    activeByName.keySet().forEach(name -> activeHere.set(recorded.internName(name)));
  }

  /**
   * Returns whether an entry can be skipped: it belongs to exactly one resource, whose agent is
   * unchanged and which is not active on the node.
   *
   * @param name the interned number of the history id
   * @param agent the interned number of the recorded agent
   */
  boolean canSkip(int name, int agent) {
    int length = agentOfOnlyMatch.length;
    if (name >= length) {
      agentOfOnlyMatch = Arrays.copyOf(agentOfOnlyMatch, 2 * name + 1);
      Arrays.fill(agentOfOnlyMatch, length, agentOfOnlyMatch.length, UNKNOWN);
    }
    if (agentOfOnlyMatch[name] == UNKNOWN) {
      List<Primitive> all = byName.getOrDefault(recorded.name(name), List.of());
      boolean single = all.size() == 1 && !all.get(0).seen.removed();
      agentOfOnlyMatch[name] = single ? recorded.number(all.get(0).config.agent()) : AMBIGUOUS;
    }
    return agentOfOnlyMatch[name] == agent && !activeHere.get(name);
  }

  /**
   * Returns the resources that a history entry may affect, given its interned id and interned
   * agent.
   */
  List<Primitive> affected(int name, int agent) {
    String id = recorded.name(name);
    List<Primitive> all = byName.getOrDefault(id, List.of());
    if (all.size() < 2) {
      return all;
    }
    // All instances use the same agent, so checking the first instance detects an agent change.
    if (!all.get(0).config.agent().equals(recorded.agent(agent)) || removedByName.containsKey(id)) {
      return all;
    }
    return activeByName.getOrDefault(id, List.of());
  }
}
