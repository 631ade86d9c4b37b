package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.Command;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the rules on which the exclusion of leaders rests: durable votes, leases, and the vote of
 * the witness. Breaking one of them causes split brain only together with further faults, which a
 * random run rarely supplies.
 */
final class ElectionChecker implements Watcher {
  private final VirtualCluster cluster;
  private final LeaseOracle leases = new LeaseOracle();

  /** The member that has campaigned in each term. */
  private final Map<Long, String> candidates = new HashMap<>();

  private final Map<Long, SimulatedService> leaders = new HashMap<>();

  /** The supporters with which the leader of each term has last announced quorum. */
  private final Map<Long, List<String>> supporters = new HashMap<>();

  /** The members that each service has met, or whose fencing has succeeded, since it started. */
  private final Map<SimulatedService, Set<String>> met = new HashMap<>();

  /** The highest term in which each service has voted. */
  private final Map<SimulatedService, Long> votedTerms = new HashMap<>();

  /** The fencings that have begun. Passing one on to another fencer needs no lease. */
  private final Set<TransitionKey> fencings = new HashSet<>();

  /** The last heartbeat that each service has answered since its view changed. */
  private final Map<SimulatedService, Support> following = new HashMap<>();

  /** Whether each service knows that it cannot reach the brokers. */
  private final Map<SimulatedService, Boolean> isolated = new HashMap<>();

  private record Support(SimulatedService leader, long term, long untilMs) {}

  /** The last request that each witness has granted. */
  private final Map<String, WitnessVoteRequest> grants = new HashMap<>();

  /** The newest version that was committed with the vote of each witness. */
  private final Map<String, ConfigurationVersion> witnessedVersions = new HashMap<>();

  ElectionChecker(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void stepped(String node, MemberInput input) {
    SimulatedService service = cluster.machine(node).service();
    leases.observe(service, input);
    if (input instanceof MemberInput.ViewChanged change) {
      following.remove(service);
      isolated.put(service, change.view().cutOff());
    }
    if (input instanceof MemberInput.MessageReceived received) {
      metBy(service).add(received.sender());
      if (received.message() instanceof MemberMessage.Heartbeat heartbeat) {
        metBy(service).addAll(heartbeat.followers());
      }
    }
    if (RunQueries.commandIn(input) instanceof Command.ConfirmDown confirmation) {
      fenced(confirmation.node());
    }
  }

  private Set<String> metBy(SimulatedService service) {
    return met.computeIfAbsent(service, key -> new HashSet<>(Set.of(service.node())));
  }

  @Override
  public void fenced(String node) {
    met.values().forEach(nodes -> nodes.add(node));
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    leases.observe(service, message);
    if (message instanceof MemberMessage.VoteRequest request) {
      checkDurable(service, request.term());
      String first = candidates.computeIfAbsent(request.term(), term -> service.node());
      if (!first.equals(service.node())) {
        throw new InvariantViolation(
            "%s and %s both campaigned in term %d"
                .formatted(first, service.node(), request.term()));
      }
    } else if (message instanceof MemberMessage.Heartbeat heartbeat && heartbeat.quorate()) {
      checkQuorum(service, heartbeat);
    } else if (message instanceof Effect.FenceNode action
        && action.key() != null
        && fencings.add(action.key())
        && RunQueries.claimsQuorum(service)) {
      checkLease(service, "began to fence " + action.request().target());
    } else if (message instanceof MemberMessage.RegisterExecutor registration) {
      checkDurable(service, registration.term());
      if (registration.term() > 0 && !supporters.containsKey(registration.term())) {
        throw new InvariantViolation(service.instance() + " accepted a leader that had no quorum");
      }
    } else if (message instanceof MemberMessage.VoteResponse vote) {
      if (!vote.recovering()) {
        checkDurable(service, vote.term()); // Otherwise the vote does not count.
      }
      checkTerm(service, vote.term(), "voted");
      votedTerms.put(service, vote.term());

    } else if (message instanceof Effect.PerformOperation action
        && action.request().type().isActivating()
        && RunQueries.claimsQuorum(service)) {
      checkLease(service, "dispatched " + action.request().key());
    }
  }

  /** Checks that a follower does not desert a working leader for a candidate. */
  @Override
  public void wanted(String node, MemberOutput output) {
    SimulatedService service = cluster.machine(node).service();
    if (output instanceof MemberOutput.Store store) {
      // A member that campaigns, because its leader is stalled, follows nobody.
      following.computeIfPresent(
          service, (key, last) -> store.document().promised() > last.term() ? null : last);
    }
    if (!(output instanceof MemberOutput.Send send)) {
      return;
    }
    long nowMs = cluster.time().nowMs();
    if (send.message() instanceof MemberMessage.HeartbeatResponse response) {
      following.put(
          service,
          new Support(
              cluster.machine(send.to()).service(),
              response.term(),
              nowMs + service.lossDetection().heartbeatMs()));
    } else if (send.message() instanceof MemberMessage.VotePending) {
      Support last = following.remove(service);
      if (last != null
          && nowMs < last.untilMs()
          && !send.to().equals(last.leader().node())
          && !cluster.machine(send.to()).service().leads()
          && isWorking(last, node)) {
        throw new InvariantViolation(
            "%s voted for %s while it followed %s"
                .formatted(node, send.to(), last.leader().node()));
      }
    }
  }

  private boolean isWorking(Support support, String follower) {
    SimulatedService leader = support.leader();
    return leader.alive()
        && leader.leads()
        && leases.supports(follower, leader)
        && leader.machine().disk().durable().promised() == support.term()
        && supporters.getOrDefault(support.term(), List.of()).contains(follower)
        && RunQueries.claimsQuorum(leader);
  }

  private static void checkDurable(SimulatedService service, long term) {
    MemberDocument stored = service.machine().disk().durable();
    if (stored == null || stored.promised() < term) {
      throw new InvariantViolation(
          "%s voted in term %d before that term was on its disk"
              .formatted(service.instance(), term));
    }
  }

  private void checkTerm(SimulatedService service, long term, String what) {
    if (term < votedTerms.getOrDefault(service, 0L)) {
      throw new InvariantViolation(
          "%s %s in term %d after its vote in term %d"
              .formatted(service.instance(), what, term, votedTerms.get(service)));
    }
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    checkTerm(cluster.machine(action.node()).service(), action.term(), "accepted an action");
  }

  /** The first heartbeat announces the result of the election, however old its votes are. */
  private void checkQuorum(SimulatedService leader, MemberMessage.Heartbeat heartbeat) {
    if (isolated.getOrDefault(leader, false)) {
      throw new InvariantViolation(leader.instance() + " announced quorum without the brokers");
    }
    List<String> now =
        heartbeat.followers().stream().filter(each -> leases.supports(each, leader)).toList();
    // After a restore from backups, another service can use the same term again.
    boolean first = leaders.put(heartbeat.term(), leader) != leader;
    if (first) {
      supporters.put(heartbeat.term(), List.of());
    }
    if (!first && !now.equals(supporters.put(heartbeat.term(), now))) {
      checkLease(leader, "announced quorum");
      checkPeerSeen(leader, heartbeat.followers());
    }
  }

  private void checkLease(SimulatedService leader, String action) {
    if (!QuorumOracle.hasQuorum(leader, voter -> leases.supports(voter, leader))) {
      throw new InvariantViolation(
          "%s %s although no quorum had answered within its lease"
              .formatted(leader.instance(), action));
    }
  }

  /** With {@code two_node}, a voter that has restarted may have been fenced by a peer that runs. */
  private void checkPeerSeen(SimulatedService leader, List<String> followers) {
    QuorumOracle oracle = new QuorumOracle(cluster, followers::contains);
    Element cib = leader.machine().disk().durable().cib();
    Set<String> pair = oracle.voterSets(cib).get(0);
    if (oracle.isTwoNode(cib)
        && oracle.voterSets(cib).size() == 1
        && !followers.containsAll(pair)
        && pair.stream()
            .filter(followers::contains)
            .noneMatch(voter -> metBy(cluster.machine(voter).service()).containsAll(pair))) {
      throw new InvariantViolation(
          "%s announced quorum before the members %s had seen each other"
              .formatted(leader.instance(), pair));
    }
  }

  @Override
  public void witnessResponded(WitnessVoteRequest request, WitnessVoteResponse response) {
    WitnessVoteRequest last = grants.get(response.witness());
    if (response.refusal() == null) {
      checkGrant(request, response);
    } else if (response.heldMs() == 0 && last != null && isReliedUpon(last)) {
      throw new InvariantViolation(
          "the witness reported its vote as free during the lease of " + last.node());
    }
  }

  private void checkGrant(WitnessVoteRequest request, WitnessVoteResponse response) {
    WitnessVoteRequest last = grants.put(response.witness(), request);
    ConfigurationVersion committed =
        witnessedVersions.getOrDefault(response.witness(), ConfigurationVersion.OLDEST);
    String vote = "the witness voted for " + request.node();
    if (request.version().compareTo(committed) < 0) {
      throw new InvariantViolation(vote + ", which lacks a committed configuration");
    }
    if (last != null && request.term() < last.term()) {
      throw new InvariantViolation(vote + " in a lower term than before");
    }
    if (last != null && !last.node().equals(request.node()) && isReliedUpon(last)) {
      throw new InvariantViolation(vote + " during the lease of " + last.node());
    }
    if (request.minVersion() != null && request.minVersion().compareTo(committed) > 0) {
      witnessedVersions.put(response.witness(), request.minVersion());
    }
  }

  /** The protocol assumes accurate clocks, so the last 1% of a lease is left to their drift. */
  private boolean isReliedUpon(WitnessVoteRequest grant) {
    return cluster.machine(grant.node()).nowMs() < grant.sentMs() + grant.leaseMs() * 99 / 100;
  }
}
