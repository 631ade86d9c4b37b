package io.rulemaker.analysis.report;

import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.Set;

/**
 * The parts of a recorded status that may no longer be true.
 *
 * @param stale whether the whole status is out of date, because no leader maintains it
 * @param nodes the nodes that are unreachable and not known to be down
 * @param failures the instances on other nodes whose state is unknown
 * @param holders the nodes that may be running resources that are recorded as stopped
 */
public record Uncertainty(
    boolean stale, Set<String> nodes, Set<HiddenFailure> failures, Set<Holder> holders) {
  /** No uncertainty, as for a status that is read from a file. */
  public static final Uncertainty NONE = new Uncertainty(false, Set.of(), Set.of(), Set.of());

  /** Returns the uncertainty that a CIB itself records: the holders that its leader reported. */
  public static Uncertainty recordedIn(Element cib) {
    return new Uncertainty(false, Set.of(), Set.of(), Holder.read(cib, Holder.REPORTED));
  }

  public boolean covers(Node node) {
    return stale || nodes.contains(node.name);
  }

  public boolean covers(Primitive resource) {
    return stale
        || (resource.seen.activeOn.isEmpty() && mayBeHeld(resource.id))
        || resource.seen.activeOn.stream()
            .anyMatch(node -> covers(node) || failures.contains(HiddenFailure.of(resource, node)));
  }

  /** Returns whether the state of an instance is unknown, given its ID in the operation history. */
  public boolean covers(String resource, String node) {
    return stale || nodes.contains(node) || failures.contains(new HiddenFailure(resource, node));
  }

  /** Returns whether some node may be running a primitive without a record in the status. */
  public boolean mayBeHeld(String resource) {
    return holders.stream().anyMatch(holder -> holder.mayHold(resource));
  }

  /** Returns whether a node may be running any part of a resource without a record. */
  public boolean mayHold(Node node, Resource resource) {
    return holders.stream()
        .filter(holder -> holder.node().equals(node.name))
        .anyMatch(holder -> resource.primitives().stream().anyMatch(p -> holder.mayHold(p.id)));
  }

  /** Returns whether a node is recorded as online although that is not known. */
  public boolean contradicts(Node node) {
    return node.online() && covers(node);
  }
}
