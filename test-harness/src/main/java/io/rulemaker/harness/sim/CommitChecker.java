package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.PossiblyActiveNodes;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.controller.port.OperationRequest;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
import io.rulemaker.scheduler.config.IgnoredQuorum;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.simulator.CibQueries;
import io.rulemaker.simulator.InvariantViolation;
import io.rulemaker.simulator.SimulatedService;
import io.rulemaker.simulator.VirtualCluster;
import io.rulemaker.simulator.Watcher;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Determines from the disks which configurations are committed, and checks that a leader relies on
 * no other. It reports a lost change or a forgotten node as soon as a failure of the leader could
 * cause one.
 */
final class CommitChecker implements Watcher {
  private final VirtualCluster cluster;
  private final QuorumOracle voters;
  private final MembershipChecker membership;
  private final NavigableMap<ConfigurationVersion, Copies> versions = new TreeMap<>();

  /** The newest document that each member has begun to write or replicate. */
  private final Map<String, MemberDocument> latest = new HashMap<>();

  /** The writes in progress, by node and write ID. */
  private final Map<List<Object>, MemberDocument> writes = new HashMap<>();

  /**
   * The services that have led a quorum or followed a leader, and have neither left nor been
   * fenced.
   */
  private final Set<SimulatedService> active = new HashSet<>();

  /** The instances that have caused an entry in {@link #stoppedIn}. They may repeat the message. */
  private final Set<String> recorded = new HashSet<>();

  /** For each member, the version in which a leader may have recorded it as stopped. */
  private final Map<String, ConfigurationVersion> stoppedIn = new HashMap<>();

  /**
   * The copies of one configuration.
   *
   * @param storedBy the voters that have stored it
   * @param rivals with {@code two_node} and fencing, the members that could continue alone without
   *     it
   */
  private record Copies(Element cib, Set<String> storedBy, List<SimulatedService> rivals) {}

  CommitChecker(VirtualCluster cluster) {
    this.cluster = cluster;
    this.voters = new QuorumOracle(cluster, voter -> true);
    this.membership = new MembershipChecker(cluster);
  }

  @Override
  public void wanted(String node, MemberOutput output) {
    if (output instanceof MemberOutput.Store store && cluster.machine(node).votes()) {
      writes.put(List.of(node, store.writeId()), store.document());
      recordWrite(cluster.machine(node).service(), store.document());
    }
  }

  /** A leader with a slow disk replicates a document before it writes it, and may skip it. */
  private void recordWrite(SimulatedService writer, MemberDocument document) {
    ConfigurationVersion version = ConfigurationVersion.of(document);
    MemberDocument previous = latest.get(writer.node());
    if (!writer.leads()
        || previous == null
        || previous.promised() != document.promised()
        || version.compareTo(ConfigurationVersion.of(previous)) > 0) {
      latest.put(writer.node(), document);
    }
    if (!versions.containsKey(version)) {
      recordVersion(writer, previous, document);
    }
  }

  @Override
  public void stepped(String node, MemberInput input) {
    membership.observe(cluster.machine(node).service(), input);
    if (input instanceof MemberInput.Stored stored) {
      Optional.ofNullable(writes.remove(List.of(node, stored.writeId())))
          .filter(document -> !document.recovering() || voters.isTwoNode(document.cib()))
          .ifPresent(
              document -> versions.get(ConfigurationVersion.of(document)).storedBy().add(node));
    } else if (input instanceof MemberInput.MessageReceived received) {
      SimulatedService service = cluster.machine(node).service();
      if (received.message() instanceof MemberMessage.FetchResponse state
          && state.vote().recovering()
          && service.leads()) {
        // It may have stopped in a term that it has forgotten.
        recordStop(service, received.sender(), state.vote().term(), state.vote().instance());
      } else if (received.message() instanceof MemberMessage.LeaveRequest leave
          && service.leads()
          && leave.holds().isEmpty()
          && cluster.machine(received.sender()).votes()) {
        recordStop(service, received.sender(), leave.term(), leave.instance());
      }
    }
  }

  private void recordStop(SimulatedService leader, String node, long term, String instance) {
    MemberDocument stored = latest.get(leader.node());
    if (term == stored.promised()
        && instance.equals(cluster.machine(node).service().instance())
        && recorded.add(instance)) {
      stoppedIn.put(node, ConfigurationVersion.of(stored));
    }
  }

  private void recordVersion(
      SimulatedService writer, MemberDocument previous, MemberDocument document) {
    Element cib = document.cib();
    List<Set<String>> sets = voters.voterSets(cib);
    if (previous != null && previous.writtenIn() > 0 && writer.leads()) {
      membership.checkChange(writer, previous.cib(), cib);
      checkJointConsensus(previous, sets);
    }
    List<SimulatedService> rivals =
        voters.isTwoNode(cib)
                && cluster.fences()
                && !"false".equals(CibQueries.property(cib, "startup-fencing"))
            ? active.stream()
                .filter(each -> sets.stream().allMatch(set -> set.contains(each.node())))
                .toList()
            : List.of();
    versions.put(ConfigurationVersion.of(document), new Copies(cib, new TreeSet<>(), rivals));
  }

  /** Checks that the old voters are dropped only after a quorum of them has stored the new ones. */
  private void checkJointConsensus(MemberDocument previous, List<Set<String>> after) {
    List<Set<String>> before = voters.voterSets(previous.cib());
    boolean completes = before.size() == 2 && after.equals(before.subList(0, 1));
    if (Collections.disjoint(before, after)
        || (completes
            && versions.values().stream()
                .noneMatch(
                    each ->
                        voters.voterSets(each.cib()).equals(before)
                            && new QuorumOracle(cluster, each.storedBy()::contains)
                                .hasQuorumOfPreviousVoters(each.cib())))) {
      throw new InvariantViolation(
          "the voters changed from %s to %s without joint consensus".formatted(before, after));
    }
  }

  @Override
  public void witnessResponded(WitnessVoteRequest request, WitnessVoteResponse response) {
    Optional.ofNullable(versions.get(response.minVersion()))
        .ifPresent(copies -> copies.storedBy().add(QuorumOracle.WITNESS + response.witness()));
  }

  @Override
  public void fenced(String node) {
    active.removeIf(service -> service.node().equals(node));
  }

  @Override
  public void left(String node, MemberOutput.Leave leave) {
    if (leave.clean()) {
      fenced(node);
    }
  }

  private boolean isCommitted(Copies copies) {
    return new QuorumOracle(cluster, copies.storedBy()::contains).hasJointQuorum(copies.cib())
        && copies.rivals().stream()
            .allMatch(each -> copies.storedBy().contains(each.node()) || !active.contains(each));
  }

  /** Checks that the change with the given marker is committed. */
  void checkAcknowledged(String marker) {
    if (versions.descendingMap().values().stream()
        .noneMatch(
            copies -> RunQueries.markers(copies.cib()).contains(marker) && isCommitted(copies))) {
      throw new InvariantViolation(
          marker + " was acknowledged although a quorum can form without it");
    }
  }

  @Override
  public void sent(SimulatedService service, Message message) {
    if (((message instanceof MemberMessage.Heartbeat heartbeat && heartbeat.quorate())
            || message instanceof MemberMessage.HeartbeatResponse)
        && cluster.actualState().canWrite(service.node())) {
      active.add(service);
    } else if (message instanceof MemberMessage.Readmit readmit
        && !readmit.version().equals(ConfigurationVersion.OLDEST)) {
      // Only disaster recovery, which overrides the quorum, specifies no version.
      if (readmit.version().writtenIn() != readmit.term()
          || !isCommitted(versions.get(readmit.version()))) {
        throw new InvariantViolation(
            "%s restored the vote of %s without a commit in its term"
                .formatted(service.instance(), readmit.instance()));
      }
    } else if (message instanceof MemberMessage.Replicate copy) {
      recordWrite(service, new MemberDocument(copy.term(), copy.cibTerm(), copy.cib()));
    } else if (message instanceof MemberMessage.LeaveRequest) {
      fenced(service.node());
    } else if (message instanceof Effect.PerformOperation action
        && action.request().type().isActivating()
        && cluster.fences()
        && RunQueries.claimsQuorum(service)) {
      checkRegistered(service, action);
    }
  }

  /** Checks that every later leader will know where an action can activate a resource. */
  private void checkRegistered(SimulatedService leader, Effect.PerformOperation action) {
    MemberDocument own = latest.get(leader.node());
    boolean twoNode =
        voters.isTwoNode(own.cib()) || voters.isTwoNode(leader.machine().disk().durable().cib());
    // As in Raft, another leader can still replace what a quorum has stored for an earlier term.
    Map.Entry<ConfigurationVersion, Copies> committed =
        versions.headMap(ConfigurationVersion.of(own), true).descendingMap().entrySet().stream()
            .filter(
                entry ->
                    twoNode
                        || (entry.getKey().writtenIn() == action.term()
                            && isCommitted(entry.getValue())))
            .findFirst()
            .orElse(null);
    OperationRequest request = action.request();
    String missing = null;
    if (committed == null
        || !PossiblyActiveNodes.of(committed.getValue().cib()).contains(action.node())) {
      missing = "that node as up";
    } else if (!twoNode
        && committed.getKey().equals(stoppedIn.get(action.node()))
        && !IgnoredQuorum.isCombinedWithFencing(own.cib())) {
      missing = "the return of that node";
    } else if (request.is(Task.MIGRATE_TO) && !listsTarget(committed.getValue().cib(), request)) {
      missing = "the target of the migration";
    }
    if (missing != null) {
      throw new InvariantViolation(
          "%s dispatched %s to %s before a quorum had recorded %s"
              .formatted(leader.instance(), request.key(), action.node(), missing));
    }
  }

  private static boolean listsTarget(Element cib, OperationRequest migration) {
    return Holder.read(cib, Holder.COMMITTED).stream()
        .anyMatch(
            holder ->
                holder.node().equals(migration.meta().get("migrate_target"))
                    && holder.resource().equals(migration.resource()));
  }
}
