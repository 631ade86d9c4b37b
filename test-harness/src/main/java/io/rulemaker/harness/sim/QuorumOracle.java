package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.simulator.SimulatedDisk;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a leader can have quorum, following votequorum(5). Counts the votes from the
 * stored attributes independently, so that it cannot share a defect with the production code.
 *
 * @param counts selects the voters that count, including witnesses
 */
record QuorumOracle(VirtualCluster cluster, Predicate<String> counts) {
  static final String WITNESS = "witness:";

  /**
   * Returns whether a leader's supporters form a quorum under the configuration stored by at least
   * one member in its view. The check is lenient because the oracle cannot tell which configuration
   * is committed or whether {@code wait_for_all} applies.
   */
  static boolean hasQuorum(SimulatedService leader, Predicate<String> supports) {
    VirtualCluster cluster = leader.machine().cluster();
    QuorumOracle oracle =
        new QuorumOracle(
            cluster,
            voter ->
                supports.test(voter)
                    && (!voter.startsWith(WITNESS)
                        || cluster.witness().isHeldBy(voter, leader.node())));
    return Stream.concat(Stream.of(leader.machine()), cluster.machines().stream())
            .filter(machine -> leader.sees(machine.name()))
            .map(machine -> machine.disk().durable())
            .anyMatch(oracle::hasQuorum)
        || oracle.hasQuorumBeforeRemoval(leader.machine().disk());
  }

  /** Removing a new member suspends {@code two_node}, but not before that change is committed. */
  private boolean hasQuorumBeforeRemoval(SimulatedDisk disk) {
    MemberDocument before = disk.previous();
    return hasQuorum(before)
        && isTwoNode(before.cib())
        && before.writtenIn() == disk.durable().promised()
        && voterSets(before.cib()).equals(voterSets(disk.durable().cib()));
  }

  private boolean hasQuorum(MemberDocument document) {
    return document != null
        && document.cib() != null
        && steps(document.cib()).anyMatch(step -> isQuorum(document.cib(), step));
  }

  /** Returns whether the voters that count are a quorum of both the old and the new voters. */
  boolean hasJointQuorum(Element cib) {
    return steps(cib).allMatch(step -> isQuorum(cib, step));
  }

  /** Returns whether the voters that count would be a quorum after the removal of a member. */
  boolean hasQuorumWithout(Element cib, String member) {
    return steps(cib)
        .anyMatch(
            step -> {
              Set<String> voters = new TreeSet<>(voterSets(cib).get(step));
              voters.remove(member);
              return isQuorum(voters, isTwoNode(cib), options(cib, step));
            });
  }

  /**
   * Returns whether the voters that count are a quorum of the old voters of a change in progress.
   */
  boolean hasQuorumOfPreviousVoters(Element cib) {
    return isQuorum(cib, 1);
  }

  /** Returns the indexes of the {@link #voterSets}. */
  private IntStream steps(Element cib) {
    return IntStream.range(0, voterSets(cib).size());
  }

  private boolean isQuorum(Element cib, int step) {
    return isQuorum(voterSets(cib).get(step), hasTwoNodeOption(cib), options(cib, step));
  }

  /** The weights of the voters, and the tie-breaker node, which is null for the first by name. */
  private record Options(Map<String, Integer> votes, boolean breaksTies, String tieBreaker) {}

  /**
   * Returns the options for one of the {@link #voterSets}; those of the files if none are stored.
   */
  private Options options(Element cib, int step) {
    String stored = cib.get(step == 0 ? "quorum-options" : "quorum-options-before");
    if (stored == null) {
      return new Options(
          cluster.quorum().votes(),
          cluster.quorum().autoTieBreaker(),
          cluster.quorum().tieBreaker());
    }
    Map<String, Integer> votes = new HashMap<>();
    Pattern.compile("([^=,]+):(\\d+)")
        .matcher(stored)
        .results()
        .forEach(each -> votes.put(each.group(1), Integer.valueOf(each.group(2))));
    Matcher node = Pattern.compile("auto_tie_breaker_node=(\\S+)").matcher(stored);
    return new Options(
        votes, stored.contains("auto_tie_breaker=true"), node.find() ? node.group(1) : null);
  }

  /** Returns the voters of a CIB and, while they change, the previous ones. */
  List<Set<String>> voterSets(Element cib) {
    List<String> list = words(cib.get("members"));
    Set<String> members = list.isEmpty() ? cluster.quorum().members() : memberNames(list);
    Set<String> voters = voters(cib.get("expected-voters"), members);
    String previous = cib.get("expected-voters-before");
    return previous == null ? List.of(voters) : List.of(voters, voters(previous, members));
  }

  /** Returns whether each of two members is a quorum by itself. */
  boolean isTwoNode(Element cib) {
    return hasTwoNodeOption(cib) && voterSets(cib).stream().anyMatch(QuorumOracle::isPair);
  }

  /** Returns whether the voters are changing, and each of the previous two was a quorum. */
  boolean isLeavingTwoNode(Element cib) {
    return hasTwoNodeOption(cib) && voterSets(cib).stream().skip(1).anyMatch(QuorumOracle::isPair);
  }

  private static boolean isPair(Set<String> voters) {
    return voters.size() == 2 && voters.stream().noneMatch(name -> name.startsWith(WITNESS));
  }

  /** The option is suspended while the list has a third member that is not new. */
  private boolean hasTwoNodeOption(Element cib) {
    List<String> list = words(cib.get("members"));
    long established =
        list.stream().filter(entry -> entry.contains("#") && !entry.contains("+=")).count();
    return list.isEmpty()
        ? cluster.quorum().twoNode()
        : list.contains("two_node") && established <= 2;
  }

  private boolean isQuorum(Set<String> voters, boolean twoNode, Options options) {
    ToIntFunction<String> votes = voter -> options.votes().getOrDefault(voter, 1);
    int expected = voters.stream().mapToInt(votes).sum();
    int present = voters.stream().filter(counts).mapToInt(votes).sum();
    List<String> nodes = voters.stream().filter(name -> !name.startsWith(WITNESS)).toList();
    if (twoNode && isPair(voters)) {
      return present > 0;
    }
    if (2 * present == expected && options.breaksTies() && !nodes.isEmpty()) {
      String configured = options.tieBreaker();
      return counts.test(
          configured != null && nodes.contains(configured) ? configured : nodes.get(0));
    }
    return 2 * present > expected;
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
