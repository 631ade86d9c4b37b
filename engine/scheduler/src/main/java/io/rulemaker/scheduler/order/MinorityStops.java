package io.rulemaker.scheduler.order;

import com.google.common.graph.Traverser;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the stops and demotions that {@code no-quorum-policy} requires from waiting for dependents
 * on lost nodes. A minority can neither stop those nor fence their nodes, so it would wait forever.
 */
@NullMarked
final class MinorityStops {
  private static final Set<QuorumPolicy> STOPPING = Set.of(QuorumPolicy.STOP, QuorumPolicy.DEMOTE);

  private MinorityStops() {}

  static void release(Cluster cluster) {
    if (cluster.quorate || !cluster.options().isRulemakerCluster()) {
      return;
    }
    List<Action> required =
        cluster.actions.stream()
            .filter(action -> deactivates(action) && !isOutOfReach(action))
            .filter(action -> STOPPING.contains(cluster.noQuorumPolicy(action.resource)))
            .toList();
    for (Action then : Traverser.forGraph(MinorityStops::reachableInputs).breadthFirst(required)) {
      for (Link link : then.inputs) {
        Action first = link.other;
        if (deactivates(first)
            && isOutOfReach(first)
            && first.resource.top() != then.resource.top()) {
          link.disable();
        }
      }
    }
  }

  private static List<Action> reachableInputs(Action then) {
    return then.inputs.stream()
        .map(link -> link.other)
        .filter(first -> deactivates(first) && !isOutOfReach(first))
        .toList();
  }

  private static boolean deactivates(Action action) {
    return action.resource != null && Tasks.deactivates(Tasks.atomic(action.task()));
  }

  private static boolean isOutOfReach(Action action) {
    Node node = action.node();
    List<Node> nodes = node == null ? activeNodes(action.resource) : List.of(node);
    return !nodes.isEmpty() && nodes.stream().noneMatch(Node::online);
  }

  private static List<Node> activeNodes(Resource resource) {
    return resource.primitives().stream().flatMap(each -> each.seen.activeOn.stream()).toList();
  }
}
