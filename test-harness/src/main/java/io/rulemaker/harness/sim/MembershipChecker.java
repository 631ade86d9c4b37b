package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.Members.State;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks each configuration that a leader writes against the protocol's rules for the member list.
 */
final class MembershipChecker {
  private final VirtualCluster cluster;
  private final QuorumOracle voters;

  /**
   * The members whose removal was requested or written while the other connected voters were a
   * quorum.
   */
  private final Set<String> dispensable = new HashSet<>();

  /** The members whose removal was requested while they were connected or recorded as down. */
  private final Set<String> accountedFor = new HashSet<>();

  MembershipChecker(VirtualCluster cluster) {
    this.cluster = cluster;
    this.voters = new QuorumOracle(cluster, voter -> true);
  }

  void observe(SimulatedService service, MemberInput input) {
    if (RunQueries.commandIn(input) instanceof Command.RemoveMember removal) {
      if (service.leads() && service.sees(removal.node())) {
        accountedFor.add(removal.node());
      }

      Optional.ofNullable(service.machine().disk().durable())
          .filter(
              stored ->
                  service.leads()
                      && connectedTo(service).hasQuorumWithout(stored.cib(), removal.node()))
          .ifPresent(stored -> dispensable.add(removal.node()));
    }
  }

  private QuorumOracle connectedTo(SimulatedService service) {
    return new QuorumOracle(
        cluster, voter -> service.sees(voter) || voter.startsWith(QuorumOracle.WITNESS));
  }

  void checkChange(SimulatedService leader, Element before, Element after) {
    Set<String> stopped = new TreeSet<>(NodeRecords.of(after).names(NodeRecord.State.DOWN));
    stopped.removeAll(NodeRecords.of(before).names(NodeRecord.State.DOWN));
    if (!stopped.isEmpty() && voters.isTwoNode(before) && voters.voterSets(before).size() == 1) {
      throw violation(
          leader, "recorded %s as stopped, although it can return without a commit", stopped);
    }
    Members next = Members.of(after).orElse(null);
    Members previous = Members.of(before).orElse(null);
    if (next != null && previous != null) {
      next.names(State.REMOVED).stream()
          .filter(name -> connectedTo(leader).hasQuorumWithout(before, name))
          .forEach(dispensable::add);
      checkEntries(leader, previous, next);
      for (String name : next.names(State.REMOVED)) {
        if (!NodeRecords.of(before).get(name).mayRun() || leader.sees(name)) {
          accountedFor.add(name);
        } else if (!accountedFor.contains(name)) {
          throw violation(leader, "began to remove %s, which is lost and not fenced", name);
        }
      }
      checkThirdVote(leader, before, after, next);
    } else if (next != null && !next.names(State.MEMBER).containsAll(next.names())) {
      throw violation(
          leader, "changed the members to %s before it had stored the initial list", next.text());
    }
  }

  private void checkEntries(SimulatedService leader, Members previous, Members next) {
    next.all()
        .forEach(
            (name, entry) -> {
              Members.MemberEntry old = previous.all().get(name);
              if (old == null && entry.state() == State.NEW && entry.number() < previous.next()) {
                throw violation(leader, "gave %s the number of an earlier member", name);
              }
              if (entry.state() == State.REMOVED && !dispensable.contains(name)) {
                throw violation(leader, "began to remove %s, without which it has no quorum", name);
              }
            });
  }

  private void checkThirdVote(
      SimulatedService leader, Element before, Element after, Members members) {
    List<Set<String>> pair = voters.voterSets(before);
    if (voters.isTwoNode(before) && pair.size() == 1 && voters.voterSets(after).get(0).size() > 2) {
      for (String voter : pair.get(0)) {
        if (!leader.sees(voter) && !members.names(State.REMOVED).contains(voter)) {
          throw violation(leader, "added a third vote while %s was disconnected", voter);
        }
      }
    }
  }

  private static InvariantViolation violation(
      SimulatedService leader, String action, Object subject) {
    return new InvariantViolation(
        leader.instance() + " " + action.replace("%s", subject.toString()));
  }
}
