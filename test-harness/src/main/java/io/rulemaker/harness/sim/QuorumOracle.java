package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether a leader can have quorum, following votequorum(5). Counts the votes from the
 * stored attributes independently, so that it cannot share a defect with the production code.
 */
record QuorumOracle(VirtualCluster cluster, SimulatedService leader) {
  private static final String WITNESS = "witness:";

  /**
   * Returns whether the members in a leader's view form a quorum under the configuration stored by
   * at least one of them. The check is lenient because the oracle cannot tell which configuration
   * is committed or whether {@code wait_for_all} applies.
   */
  static boolean hasQuorum(SimulatedService leader) {
    VirtualCluster cluster = leader.machine().cluster();
    QuorumOracle oracle = new QuorumOracle(cluster, leader);
    return cluster.machines().stream()
        .filter(machine -> leader.sees(machine.name()))
        .map(machine -> machine.disk().durable())
        .anyMatch(oracle::hasQuorum);
  }

  private boolean hasQuorum(MemberDocument document) {
    if (document == null || document.cib() == null) {
      return false;
    }
    Element cib = document.cib();
    List<String> list = words(cib.get("members"));
    boolean twoNode = list.isEmpty() ? cluster.quorum().twoNode() : list.contains("two_node");
    Set<String> members = list.isEmpty() ? cluster.quorum().members() : memberNames(list);
    Set<String> voters = voters(cib.get("expected-voters"), members);
    String previous = cib.get("expected-voters-before");
    return isQuorum(voters, twoNode)
        || (previous != null && isQuorum(voters(previous, members), twoNode));
  }

  private boolean isQuorum(Set<String> voters, boolean twoNode) {
    int expected = voters.stream().mapToInt(this::votes).sum();
    int present = voters.stream().filter(this::isPresent).mapToInt(this::votes).sum();
    List<String> nodes = voters.stream().filter(name -> !name.startsWith(WITNESS)).toList();
    if (twoNode && voters.size() == 2 && nodes.size() == 2) {
      return present > 0;
    }
    if (2 * present == expected && cluster.quorum().autoTieBreaker() && !nodes.isEmpty()) {
      String configured = cluster.quorum().tieBreaker();
      return isPresent(
          configured != null && nodes.contains(configured) ? configured : nodes.get(0));
    }
    return 2 * present > expected;
  }

  private int votes(String voter) {
    return cluster.quorum().votes().getOrDefault(voter, 1);
  }

  private boolean isPresent(String voter) {
    return voter.startsWith(WITNESS)
        ? cluster.witness().isHeldBy(voter, leader.node())
        : leader.sees(voter);
  }

  /** Parses an attribute that lists voters, in name order. Defaults to all members if null. */
  private static Set<String> voters(String attribute, Set<String> members) {
    Set<String> voters = new TreeSet<>(attribute == null ? members : words(attribute));
    voters.removeIf(name -> !members.contains(name) && !name.startsWith(WITNESS));
    return voters;
  }

  /** Extracts the node names from member list entries such as {@code n1#0=host:7800}. */
  private static Set<String> memberNames(List<String> entries) {
    return entries.stream()
        .filter(entry -> entry.contains("#"))
        .map(entry -> entry.substring(0, entry.indexOf('#')))
        .collect(Collectors.toSet());
  }

  private static List<String> words(String attribute) {
    return attribute == null ? List.of() : List.of(attribute.split(" "));
  }
}
