package io.rulemaker.analysis.survive;

import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumCounter;
import io.rulemaker.controller.Voters;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Options.QuorumPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Determines which members keep running after other members fail or the network partitions. */
final class SurvivingVotes {
  /** The name that stands for the witness in sets of lost nodes. */
  static final String WITNESS = "the witness";

  private final Cluster cluster;
  private final List<String> nodes;
  private final QuorumCounter counter;
  private final boolean witnessVotes;

  /**
   * Creates the vote count of a cluster.
   *
   * @param settings the quorum settings; null for the defaults of a new cluster
   * @param witnessVotes whether the vote of the witness, if there is one, is available
   */
  SurvivingVotes(Cluster cluster, QuorumCounter.Settings settings, boolean witnessVotes) {
    this.witnessVotes = witnessVotes;
    this.cluster = cluster;
    List<Node> members = cluster.nodes.stream().filter(node -> !node.remote).toList();
    this.nodes = members.stream().filter(Node::online).map(node -> node.name).toList();
    Set<String> names = members.stream().map(node -> node.name).collect(Collectors.toSet());
    QuorumCounter.Settings used =
        settings == null
            ? new QuorumCounter.Settings(
                Set.of(),
                names.size() == 2,
                /* waitForAll= */ false,
                /* autoTieBreaker= */ false,
                null)
            : settings;
    this.counter = new QuorumCounter(cluster.policies, used);
    Voters stored = Voters.read(cluster.cib, names, used.options());
    Set<String> voters = new TreeSet<>(stored.members());
    // A new witness gets its vote only to break a tie, and only while all members are connected.
    if (voters.stream().noneMatch(Voters::isWitness)
        && voters.size() % 2 == 0
        && nodes.containsAll(names)
        && cluster.options().texts.containsKey("witness")) {
      voters.add(Voters.witness(""));
    }
    counter.expect(
        Members.of(cluster.cib).orElse(new Members(Map.of(), 0, used.twoNode())),
        Voters.of(voters, stored.options()));
    counter.recordAllMembersSeen();
  }

  /** Returns the nodes that are up and have a vote. */
  List<String> nodes() {
    return nodes;
  }

  boolean includesWitness() {
    return witnessVotes && counter.voters().includesWitness();
  }

  /** Returns whether the cluster keeps quorum after losing the given voters. */
  boolean isQuorate(Collection<String> lost) {
    Set<String> present = new TreeSet<>(nodes);
    present.removeAll(lost);
    if (witnessVotes && !lost.contains(WITNESS)) {
      counter.voters().members().stream().filter(Voters::isWitness).forEach(present::add);
    }
    return counter.enough(present);
  }

  /**
   * Returns whether, in a partition between one member and all the others, both sides would keep
   * running.
   */
  boolean splitsInTwo(String member) {
    // The witness votes for only one side.
    Set<String> others = allExcept(Set.of(member));
    return canSurviveWithout(FailureCase.union(others, Set.of(WITNESS)))
        && !others.isEmpty()
        && canSurviveWithout(Set.of(member));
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
