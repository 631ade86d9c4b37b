package io.rulemaker.scheduler.status;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Batches idle histories, which consist of a single probe that found the resource stopped. A large
 * cluster has about a million of them. All idle histories of one resource are equivalent, so
 * normally only the first of each batch is replayed. A batch is applied before any other history of
 * the same resource is read, because the resulting state depends on the order.
 */
final class IdleProbes {
  /**
   * The nodes whose idle probes of one resource are deferred. The resource is null if its probes
   * cannot be batched.
   */
  private record Batch(Primitive resource, List<Node> nodes) {}

  private final Cluster cluster;
  private final BiConsumer<Primitive, Node> replay;

  /** The batches, indexed by interned resource id. */
  private Batch[] batches = {};

  /**
   * Creates an instance with no batches.
   *
   * @param replay replays the idle history of a resource on a node
   */
  IdleProbes(Cluster cluster, BiConsumer<Primitive, Node> replay) {
    this.cluster = cluster;
    this.replay = replay;
  }

  /**
   * Adds a history to its batch.
   *
   * @param name the interned number of its resource id
   * @return false if the history cannot be batched and must be read normally
   */
  boolean add(int name, Node node) {
    if (cluster.options().shutdownLock) {
      return false; // The history may also record a shutdown lock.
    }
    if (name >= batches.length) {
      batches = Arrays.copyOf(batches, 2 * name + 1);
    }
    if (batches[name] == null) {
      batches[name] = new Batch(find(RecordedHistories.of(cluster).name(name)), new ArrayList<>());
    }
    if (batches[name].resource == null) {
      return false;
    }
    batches[name].nodes.add(node);
    return true;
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

  void apply(int name) {
    Batch batch = name < batches.length ? batches[name] : null;
    if (batch == null || batch.nodes.isEmpty()) {
      return;
    }
    // Replay every probe if the resource is migrating or has a planned stop, because the result
    // then depends on the node.
    Primitive resource = batch.resource;
    boolean replayEach =
        resource.migrationTarget() != null || resource.plan.oneTime(Task.STOP) != null;
    for (Node node : batch.nodes) {
      if (replayEach || node == batch.nodes.get(0)) {
        replay.accept(resource, node);
      } else {
        ResourceState.markKnown(resource, node);
      }
    }
    batch.nodes.clear();
  }

  void applyAll() {
    for (int name = 0; name < batches.length; name++) {
      apply(name);
    }
  }
}
