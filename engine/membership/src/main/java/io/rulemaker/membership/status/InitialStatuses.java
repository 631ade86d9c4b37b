package io.rulemaker.membership.status;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.InitialStatus;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Converts between the first status of a term and the {@link InitialStatus} that carries it.
 * Resource histories are most of the status, and an election changes few of them. Sending them
 * again would keep all members busy at the moment of a failover.
 */
public final class InitialStatuses {
  private InitialStatuses() {}

  /**
   * Returns the message for a voter, which is the full status if the voter's copy is unknown.
   *
   * @param own the leader's copy at the time of the election
   */
  public static MemberMessage forVoter(
      StatusSnapshot status, VoteResponse vote, StatusSnapshot own) {
    StatusSnapshot base = vote.status() == null ? own : vote.status();
    boolean known = vote.statusTerm() == base.term() && vote.statusNumber() == base.number();
    return known ? abridge(status, base) : new MemberMessage.FullStatus(status);
  }

  /** Omits the histories of each node for which {@code base} has the same histories. */
  private static InitialStatus abridge(StatusSnapshot status, StatusSnapshot base) {
    List<NodeSnapshot> nodes = new ArrayList<>();
    List<String> unchanged = new ArrayList<>();
    for (NodeSnapshot node : status.nodes()) {
      if (same(node.histories(), histories(base, node.name()))) {
        unchanged.add(node.name());
        nodes.add(withHistories(node, List.of()));
      } else {
        nodes.add(node);
      }
    }
    return new InitialStatus(withNodes(status, nodes), base.term(), base.number(), unchanged);
  }

  /** Returns the complete status, or nothing if the message refers to a different {@code base}. */
  public static Optional<StatusSnapshot> restore(InitialStatus message, StatusSnapshot base) {
    if (message.baseTerm() != base.term() || message.baseNumber() != base.number()) {
      return Optional.empty();
    }
    List<NodeSnapshot> nodes = new ArrayList<>();
    for (NodeSnapshot node : message.status().nodes()) {
      boolean unchanged = message.unchangedNodes().contains(node.name());
      nodes.add(unchanged ? withHistories(node, histories(base, node.name())) : node);
    }
    return Optional.of(withNodes(message.status(), nodes));
  }

  private static List<Element> histories(StatusSnapshot status, String node) {
    return status.nodes().stream()
        .filter(each -> each.name().equals(node))
        .findFirst()
        .map(NodeSnapshot::histories)
        .orElse(List.of());
  }

  private static boolean same(List<Element> left, List<Element> right) {
    return left.size() == right.size()
        && IntStream.range(0, left.size()).allMatch(i -> left.get(i).contentEquals(right.get(i)));
  }

  private static NodeSnapshot withHistories(NodeSnapshot node, List<Element> histories) {
    return new NodeSnapshot(
        node.head(), node.attributes(), histories, node.confirmedTerm(), node.confirmedNumber());
  }

  private static StatusSnapshot withNodes(StatusSnapshot status, List<NodeSnapshot> nodes) {
    return new StatusSnapshot(
        status.term(),
        status.number(),
        status.root(),
        nodes,
        status.tickets(),
        status.acknowledgements(),
        status.notes(),
        status.fencings(),
        status.settled(),
        status.findings(),
        status.events());
  }
}
