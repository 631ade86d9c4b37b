package io.rulemaker.membership.status;

import io.rulemaker.cib.Element;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberMessage.FullStatus;
import io.rulemaker.membership.MemberMessage.InitialStatus;
import io.rulemaker.membership.MemberMessage.NodeSnapshot;
import io.rulemaker.membership.MemberMessage.StatusSnapshot;
import io.rulemaker.membership.MemberMessage.VoteResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Converts between the first status of a term and the {@link InitialStatus} that carries it.
 * Resource histories are most of the status, and an election changes few of them. Sending them
 * again would keep all members busy at the moment of a failover.
 */
public final class InitialStatuses {
  private final FullStatus full;
  private final List<InitialStatus> abridged;

  /**
   * Prepares the messages. Voters with the same copy share one, so that it is encoded only once.
   *
   * @param bases the copies from earlier terms that the leader has
   */
  public InitialStatuses(StatusSnapshot status, List<StatusSnapshot> bases) {
    this.full = new FullStatus(status);
    this.abridged = bases.stream().map(base -> abridge(status, base)).toList();
  }

  /** Returns the message for a voter, which is the full status if the voter's copy is unknown. */
  public MemberMessage forVoter(VoteResponse vote) {
    for (InitialStatus message : abridged) {
      if (message.baseTerm() == vote.statusTerm() && message.baseNumber() == vote.statusNumber()) {
        return message;
      }
    }
    return full;
  }

  /** Omits the histories of each node for which {@code base} has the same histories. */
  private static InitialStatus abridge(StatusSnapshot status, StatusSnapshot base) {
    List<String> unchanged =
        status.nodes().stream()
            .filter(node -> same(node.histories(), histories(base, node.name())))
            .map(NodeSnapshot::name)
            .toList();
    StatusSnapshot rest =
        status.mapNodes(
            node -> unchanged.contains(node.name()) ? node.withHistories(List.of()) : node);
    return new InitialStatus(rest, base.term(), base.number(), unchanged);
  }

  /** Returns the complete status, or nothing if the message refers to a different {@code base}. */
  public static Optional<StatusSnapshot> restore(InitialStatus message, StatusSnapshot base) {
    if (message.baseTerm() != base.term() || message.baseNumber() != base.number()) {
      return Optional.empty();
    }
    UnaryOperator<NodeSnapshot> complete =
        node ->
            message.unchangedNodes().contains(node.name())
                ? node.withHistories(histories(base, node.name()))
                : node;
    return Optional.of(message.status().mapNodes(complete));
  }

  private static List<Element> histories(StatusSnapshot status, String node) {
    return status.node(node).map(NodeSnapshot::histories).orElse(List.of());
  }

  private static boolean same(List<Element> left, List<Element> right) {
    return left.size() == right.size()
        && IntStream.range(0, left.size()).allMatch(i -> left.get(i).contentEquals(right.get(i)));
  }
}
