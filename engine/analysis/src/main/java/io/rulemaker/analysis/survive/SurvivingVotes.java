package io.rulemaker.analysis.survive;

import io.rulemaker.controller.Voters;
import io.rulemaker.scheduler.config.ClusterProperties;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Determines which members keep running after other members fail or the network partitions. */
final class SurvivingVotes {
  /** The name that stands for the witness in sets of lost nodes. */
  static final String WITNESS = "the witness";

  private final Cluster cluster;
  private final List<String> nodes;
  private final boolean witness;

  SurvivingVotes(Cluster cluster) {
    this.cluster = cluster;
    this.nodes =
        cluster.nodes.stream()
            .filter(node -> node.online() && !node.remote)
            .map(node -> node.name)
            .toList();
    this.witness =
        ClusterProperties.of(cluster.cib, cluster.now).text("witness").isPresent()
            || Voters.of(cluster.cib, Set.of()).includesWitness();
  }

  /** Returns the nodes that are up and have a vote. */
  List<String> nodes() {
    return nodes;
  }

  boolean includesWitness() {
    return witness;
  }

  /**
   * Returns whether the cluster keeps quorum after losing the given voters. Each node has one vote,
   * as does the witness. If there are only two votes, one is enough.
   */
  boolean isQuorate(Collection<String> lost) {
    long votes = cluster.nodes.stream().filter(node -> !node.remote).count();
    long left = nodes.stream().filter(node -> !lost.contains(node)).count();
    if (witness) {
      votes++;
      left += lost.contains(WITNESS) ? 0 : 1;
    }
    return 2 * left > votes || votes == 2 && left == 1;
  }

  private boolean canSurviveWithout(Collection<String> lost) {
    return isQuorate(lost) || cluster.noQuorumPolicy() == QuorumPolicy.IGNORE;
  }

  /**
   * Returns the scenarios for a network failure that isolates every member. If members can continue
   * alone, there is one scenario for each possible survivor. Otherwise, the only scenario is the
   * loss of quorum.
   */
  List<FailureCase> partitionScenarios(String name) {
    if (nodes.size() < 2) {
      return List.of();
    }
    List<FailureCase> winners = new ArrayList<>();
    for (String winner : nodes) {
      Set<String> others = allExcept(Set.of(winner));
      if (canSurviveWithout(others)) {
        winners.add(FailureCase.ofPowerFailure(name + ", and " + winner + " survives", others));
      }
    }
    return winners.isEmpty() ? List.of(quorumLoss(name)) : winners;
  }

  /** Creates the scenario in which no member has quorum. */
  static FailureCase quorumLoss(String name) {
    return new FailureCase(name, (cib, request) -> cib.set("have-quorum", "0"));
  }

  /**
   * Returns the failure as seen from the other side of a network partition. If the lost nodes are
   * only disconnected, they consider all other nodes lost. Returns empty if fencing is enabled or
   * the disconnected nodes cannot continue alone.
   */
  Optional<FailureCase> fromOtherPartition(FailureCase failure) {
    Set<String> others = allExcept(failure.nodes());
    return cluster.options().fencingEnabled
            || failure.nodes().isEmpty()
            || others.isEmpty()
            || !canSurviveWithout(others)
        ? Optional.empty()
        : Optional.of(FailureCase.ofPowerFailure(failure.name(), others));
  }

  private Set<String> allExcept(Set<String> excluded) {
    Set<String> others = new TreeSet<>(nodes);
    others.removeAll(excluded);
    return others;
  }
}
