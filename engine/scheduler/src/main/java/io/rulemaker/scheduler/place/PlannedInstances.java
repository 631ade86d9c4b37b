package io.rulemaker.scheduler.place;

import io.rulemaker.cib.value.Score;
import io.rulemaker.rules.fact.ResourceRole;
import io.rulemaker.rules.fact.Running;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.NodeTable;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Provides the {@link Running} facts of a clone while its instances are assigned. Assigned
 * instances appear on their new nodes, and the others on their current nodes unless they must
 * leave. Lost and promoted instances keep their facts, because the roles are chosen afterwards.
 */
final class PlannedInstances {
  private final Cluster cluster;
  private final Clone clone;

  /** The facts before the assignment, by resource. */
  private final Map<String, List<Running>> observed;

  /** The instances that had their turn. If one is unassigned, it could not keep its node. */
  private final Set<Resource> attempted = new HashSet<>();

  PlannedInstances(Cluster cluster, Clone clone, List<Running> observed) {
    this.cluster = cluster;
    this.clone = clone;
    this.observed = observed.stream().collect(Collectors.groupingBy(Running::resource));
  }

  /**
   * Returns the facts about the primitives before an instance is assigned.
   *
   * @param reserved the nodes that this instance leaves to others, which appear there as planned
   */
  List<Running> before(Resource next, List<Node> reserved) {
    attempted.remove(next);
    List<Running> facts = facts();
    attempted.add(next);
    Iterator<Resource> others =
        clone.instances.stream()
            .filter(other -> other != next && !other.placement.decided())
            .sorted(Comparator.comparing(other -> other.currentNode() != null))
            .iterator();
    for (Node node : reserved) {
      if (!occupies(facts, node) && others.hasNext()) {
        others.next().primitives().forEach(p -> facts.add(ResourceFacts.starting(p, node, false)));
      }
    }
    return facts;
  }

  /** Returns the facts about the primitives after all instances are assigned. */
  List<Running> afterAll() {
    attempted.addAll(clone.instances);
    return facts();
  }

  private List<Running> facts() {
    List<Running> facts = new ArrayList<>();
    for (Resource instance : clone.instances) {
      for (Primitive primitive : instance.primitives()) {
        List<Running> kept =
            observed.getOrDefault(primitive.id, List.of()).stream()
                .filter(
                    fact ->
                        fact.lost()
                            || fact.role() == ResourceRole.PROMOTED
                            || stays(instance, primitive, cluster.nodes.named(fact.node())))
                .toList();
        facts.addAll(kept);
        Node assigned = primitive.placement.assigned();
        if (assigned != null && !occupies(kept, assigned)) {
          facts.addAll(ResourceFacts.planned(primitive));
        }
      }
    }
    return facts;
  }

  private boolean stays(Resource instance, Primitive primitive, Node node) {
    if (attempted.contains(instance)) {
      return primitive.placement.assigned() == node;
    }
    NodeTable table = primitive.placement.allowed();
    boolean banned = table.contains(node) && table.score(node) <= -Score.INFINITY;
    return !primitive.isManaged() || (node.available() && !banned);
  }

  private static boolean occupies(List<Running> facts, Node node) {
    return facts.stream().anyMatch(fact -> !fact.lost() && fact.node().equals(node.name));
  }
}
