package io.rulemaker.harness.sim;

import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Determines from the messages that a leader has received which voters still support it. */
final class LeaseOracle {
  /**
   * When each member last supported a leader, or when the vote of a witness ends. In ms on the
   * leader's clock, by leader and voter.
   */
  private final Map<List<String>, Long> supportedMs = new HashMap<>();

  /** The followers in the last heartbeat of each leader. */
  private final Map<SimulatedService, List<SimulatedService>> followers = new HashMap<>();

  /** A step can act within one lease, and then adopt a shorter one. */
  private final Map<SimulatedService, Long> leasesBeforeStepMs = new HashMap<>();

  private final Set<SimulatedService> leaving = new HashSet<>();

  void observe(SimulatedService sender, Message sent) {
    if (sent instanceof MemberMessage.Heartbeat heartbeat) {
      VirtualCluster cluster = sender.machine().cluster();
      followers.put(
          sender,
          heartbeat.followers().stream()
              .map(node -> cluster.machine(node).service())
              .filter(
                  each ->
                      heartbeat.quorate()
                          && each != null
                          && heartbeat.respondedMs().containsKey(each.instance()))
              .toList());
    } else if (sent instanceof MemberMessage.VoteRequest) {
      followers.remove(sender); // The votes of a new election need no confirmation.
    } else if (sent instanceof MemberMessage.LeaveRequest) {
      leaving.add(sender);
    } else if (sent instanceof MemberMessage.FencedInstance fenced) {
      followers.computeIfPresent(
          sender,
          (leader, all) -> all.stream().filter(it -> !it.node().equals(fenced.node())).toList());
    }
  }

  void observe(SimulatedService leader, MemberInput input) {
    long leaseMs = leader.lossDetection().leaseMs();
    leasesBeforeStepMs.put(leader, leaseMs);
    if (input instanceof MemberInput.MessageReceived received) {
      if (received.message() instanceof MemberMessage.HeartbeatResponse response
          && !response.recovering()) {
        extend(leader, received.sender(), response.sentMs());
      } else if (received.message() instanceof MemberMessage.FetchResponse state
          && !state.vote().recovering()) {
        extend(leader, received.sender(), leader.machine().nowMs());
      }
    } else if (input instanceof MemberInput.ViewChanged change && RunQueries.claimsQuorum(leader)) {
      if (followers.getOrDefault(leader, List.of()).stream()
          .anyMatch(each -> isActive(each) && !change.view().members().contains(each.node()))) {
        // The leader's own link may have failed, so earlier responses prove nothing.
        supportedMs
            .entrySet()
            .removeIf(
                each ->
                    each.getKey().get(0).equals(leader.node())
                        && each.getValue() != leader.machine().nowMs());
        followers.remove(leader);
      }
    } else if (input instanceof MemberInput.WitnessResponded witness
        && witness.response().refusal() == null) {
      extend(
          leader,
          QuorumOracle.WITNESS + witness.response().witness(),
          witness.response().sentMs() + 2 * leaseMs);
    }
  }

  /** Returns whether a follower has neither left nor been fenced. */
  private boolean isActive(SimulatedService follower) {
    return follower.alive()
        && !leaving.contains(follower)
        && follower.machine().cluster().actualState().canWrite(follower.node());
  }

  private void extend(SimulatedService leader, String voter, long ms) {
    supportedMs.merge(List.of(leader.node(), voter), ms, Math::max);
  }

  /** A committed change of the lease applies to earlier responses too, but not to the witness. */
  boolean supports(String voter, SimulatedService leader) {
    long longerMs =
        Math.max(leader.lossDetection().leaseMs(), leasesBeforeStepMs.getOrDefault(leader, 0L));
    long leaseMs = voter.startsWith(QuorumOracle.WITNESS) ? 0 : longerMs;
    return voter.equals(leader.node())
        || leader.machine().nowMs()
            <= supportedMs.getOrDefault(List.of(leader.node(), voter), 0L) + leaseMs;
  }
}
