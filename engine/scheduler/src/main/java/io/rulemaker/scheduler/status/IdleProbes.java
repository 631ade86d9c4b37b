package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Batches histories that consist of a single probe that found the resource stopped. In a large
 * cluster nearly all histories, on the order of a million, are of this kind, and those of one
 * resource are equivalent. They are therefore grouped by resource, and only the first is replayed.
 * A batch is applied before any later history of the same resource is read, because the resulting
 * state depends on the order.
 */
final class IdleProbes {
  /** Replays one idle probe history in full. */
  interface Replay {
    void idle(Primitive resource, Node node);
  }

  private final Cluster cluster;
  private final RecordedHistories recorded;
  private final Replay replay;
  private final boolean allowed;
  private Primitive[] resources = {};
  private boolean[] known = {};
  private BitSet[] waiting = {};
  private Node[] nodes = {};

  /**
   * Creates an empty batch.
   *
   * @param allowed whether batching is safe, that is, such a history carries no information beyond
   *     its result
   */
  IdleProbes(Cluster cluster, RecordedHistories recorded, boolean allowed, Replay replay) {
    this.cluster = cluster;
    this.recorded = recorded;
    this.allowed = allowed;
    this.replay = replay;
  }

  /**
   * Adds a history to the batch.
   *
   * @param name the interned number of its resource id
   * @return false if the history cannot be batched and must be read normally
   */
  boolean take(int name, Node node) {
    if (!allowed) {
      return false;
    }
    if (name >= known.length) {
      grow(name);
    }
    if (!known[name]) {
      known[name] = true;
      resources[name] = find(recorded.name(name));
      waiting[name] = new BitSet();
    }
    if (resources[name] == null) {
      return false;
    }
    if (node.index >= nodes.length) {
      nodes = Arrays.copyOf(nodes, Math.max(node.index + 1, 2 * nodes.length));
    }
    nodes[node.index] = node;
    waiting[name].set(node.index);
    return true;
  }

  private void grow(int name) {
    int length = Math.max(name + 1, 2 * known.length);
    resources = Arrays.copyOf(resources, length);
    known = Arrays.copyOf(known, length);
    waiting = Arrays.copyOf(waiting, length);
  }

  /**
   * Returns the primitive with the given id if its idle probes can be batched, otherwise null.
   * Clone instances, resources with a failure timeout, containers and their contents, and remote
   * connections are excluded.
   */
  private Primitive find(String id) {
    Resource resource = cluster.resource(id);
    return resource instanceof Primitive primitive
            && !primitive.seen.removed()
            && !(primitive.top() instanceof Clone)
            && primitive.enclosingBundle() == null
            && primitive.launcher() == null
            && primitive.launched.isEmpty()
            && primitive.connectsTo() == null
            && primitive.seen.failureTimeoutMs() == 0
        ? primitive
        : null;
  }

  /** Applies the batched histories of one resource. */
  void apply(int name) {
    if (name < known.length && known[name] && !waiting[name].isEmpty()) {
      apply(resources[name], waiting[name]);
      waiting[name].clear();
    }
  }

  /** Applies all batched histories. */
  void applyAll() {
    for (int name = 0; name < known.length; name++) {
      apply(name);
    }
  }

  private void apply(Primitive resource, BitSet places) {
    // With a migration or a planned stop, it matters on which nodes the resource is stopped, so
    // replay each history.
    boolean each = resource.migrationTarget() != null || resource.plan.oneTime(Task.STOP) != null;
    int first = places.nextSetBit(0);
    for (int i = first; i >= 0; i = places.nextSetBit(i + 1)) {
      if (i == first || each) {
        replay.idle(resource, nodes[i]);
      } else {
        ResourceState.markKnown(resource, nodes[i]);
      }
    }
  }
}
