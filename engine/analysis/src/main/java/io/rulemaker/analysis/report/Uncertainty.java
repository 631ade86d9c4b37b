package io.rulemaker.analysis.report;

import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.Set;

/**
 * The parts of a recorded status that may no longer be true.
 *
 * @param stale whether the whole status is out of date, because no leader maintains it
 * @param nodes the nodes that are unreachable and not known to be down
 * @param failures the instances on other nodes whose state is unknown
 */
public record Uncertainty(boolean stale, Set<String> nodes, Set<HiddenFailure> failures) {
  /** No uncertainty, as for a status that is read from a file. */
  public static final Uncertainty NONE = new Uncertainty(false, Set.of(), Set.of());

  public boolean covers(Node node) {
    return stale || nodes.contains(node.name);
  }

  public boolean covers(Primitive resource) {
    return stale
        || resource.seen.activeOn.stream()
            .anyMatch(node -> covers(node) || failures.contains(HiddenFailure.of(resource, node)));
  }

  /** Returns whether the state of an instance is unknown, given its ID in the operation history. */
  public boolean covers(String resource, String node) {
    return stale || nodes.contains(node) || failures.contains(new HiddenFailure(resource, node));
  }

  /** Returns whether a node is recorded as online although that is not known. */
  public boolean contradicts(Node node) {
    return node.online() && covers(node);
  }
}
