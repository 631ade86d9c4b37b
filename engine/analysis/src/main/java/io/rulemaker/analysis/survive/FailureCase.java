package io.rulemaker.analysis.survive;

import io.rulemaker.analysis.simulate.Injection;
import io.rulemaker.analysis.simulate.SimulationRequest;
import io.rulemaker.cib.Element;
import io.rulemaker.scheduler.fence.FenceDeviceCoverage;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A failure scenario for a cluster.
 *
 * @param name a description for operators, such as {@code node s1 loses power}
 * @param nodes the nodes that lose power
 * @param failed the services that fail
 * @param broken the services that also fail to start again on their node
 * @param hanging the actions that hang until their timeout, such as {@code web stop}
 * @param affectedNodes other nodes whose services are affected, or {@link #EVERYWHERE}
 * @param powerLoss where the fence devices lose power too
 * @param excludedBy the assumption under which the failure cannot occur, if there is one
 */
record FailureCase(
    String name,
    Set<String> nodes,
    Set<String> failed,
    Set<String> broken,
    Set<String> hanging,
    Set<String> affectedNodes,
    PowerLoss powerLoss,
    Optional<Assumption> excludedBy,
    Effect effect) {

  /** A wildcard for {@code affectedNodes}, meaning that the failure may affect any resource. */
  static final String EVERYWHERE = "*";

  static final FailureCase NOTHING = new FailureCase("nothing", (cib, request) -> {});

  /** Injects a failure by modifying the CIB in place or by adding to the simulation request. */
  @FunctionalInterface
  interface Effect {
    void apply(Element cib, SimulationRequest request);
  }

  FailureCase {
    nodes = Set.copyOf(nodes);
    failed = Set.copyOf(failed);
    broken = Set.copyOf(broken);
    hanging = Set.copyOf(hanging);
    affectedNodes = Set.copyOf(affectedNodes);
  }

  /** Creates a failure that leaves the fence devices powered, and that no assumption excludes. */
  FailureCase(
      String name,
      Set<String> nodes,
      Set<String> failed,
      Set<String> broken,
      Set<String> hanging,
      Set<String> affectedNodes,
      Effect effect) {
    this(
        name,
        nodes,
        failed,
        broken,
        hanging,
        affectedNodes,
        PowerLoss.NONE,
        Optional.empty(),
        effect);
  }

  /** Creates a failure that does not directly stop any node or service. */
  FailureCase(String name, Set<String> affectedNodes, Effect effect) {
    this(name, Set.of(), Set.of(), Set.of(), Set.of(), affectedNodes, effect);
  }

  /** Creates a failure that does not directly stop any node and may affect any resource. */
  FailureCase(String name, Effect effect) {
    this(name, Set.of(EVERYWHERE), effect);
  }

  /** Creates a failure in which the given nodes are lost. */
  static FailureCase ofNodes(String name, Set<String> nodes, Effect effect) {
    return new FailureCase(name, nodes, Set.of(), Set.of(), Set.of(), Set.of(), effect);
  }

  /** Creates a power failure of the given nodes. */
  static FailureCase ofPowerFailure(String name, Set<String> nodes) {
    return ofNodes(
        name, nodes, (cib, request) -> request.injections().of(Injection.NODE_FAIL).addAll(nodes));
  }

  /** Creates a failure of the given services; see {@link #failed} and {@link #hanging}. */
  static FailureCase ofServices(
      String name, Set<String> failed, Set<String> hanging, Effect effect) {
    return new FailureCase(name, Set.of(), failed, Set.of(), hanging, Set.of(), effect);
  }

  /** Creates a scenario in which this failure and {@code other} occur simultaneously. */
  FailureCase and(FailureCase other) {
    return new FailureCase(
        name + ", and " + other.name,
        union(nodes, other.nodes),
        union(failed, other.failed),
        union(broken, other.broken),
        union(hanging, other.hanging),
        union(affectedNodes, other.affectedNodes),
        powerLoss.and(other.powerLoss),
        Optional.empty(),
        (cib, request) -> {
          effect.apply(cib, request);
          other.effect.apply(cib, request);
        });
  }

  FailureCase with(PowerLoss loss) {
    return new FailureCase(
        name, nodes, failed, broken, hanging, affectedNodes, loss, excludedBy, effect);
  }

  FailureCase unless(Assumption assumption) {
    return new FailureCase(
        name,
        nodes,
        failed,
        broken,
        hanging,
        affectedNodes,
        powerLoss,
        Optional.of(assumption),
        effect);
  }

  /** Returns which nodes can still be fenced after this failure in a cluster. */
  FenceDeviceCoverage remainingCoverage(Cluster cluster) {
    return new FenceDeviceCoverage(
        cluster,
        new FenceDeviceCoverage.Outage() {
          @Override
          public boolean isDown(Node member) {
            return !member.online() || nodes.contains(member.name);
          }

          @Override
          public Optional<String> obstacle(Primitive device, Node target) {
            return powerLoss.obstacle(cluster, device, target);
          }
        });
  }

  static Set<String> union(Set<String> left, Set<String> right) {
    Set<String> all = new HashSet<>(left);
    all.addAll(right);
    return all;
  }
}
