package io.rulemaker.harness.sim;

import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Task;
import io.rulemaker.cib.value.TransitionKey;
import io.rulemaker.controller.Effect;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.controller.port.Message;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberInput;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.MemberOutput;
import io.rulemaker.membership.NodeRecord;
import io.rulemaker.membership.NodeRecords;
import io.rulemaker.membership.WitnessMessage.WitnessVoteRequest;
import io.rulemaker.membership.WitnessMessage.WitnessVoteResponse;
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
import java.util.function.Predicate;

/**
 * Determines from the disks which configurations are committed, and checks that a leader relies on
 * no other. It reports a lost change or a forgotten node as soon as a failure of the leader could
 * cause one.
 */
final class CommitChecker implements Watcher {
  private final Map<List<Long>, MemberMessage.Replicate> replicated = new HashMap<>();
  private final VirtualCluster cluster;
  private final Set<TransitionKey> unfencings = new HashSet<>();
  private final QuorumOracle voters;
  private final MembershipChecker membership;
  private final NavigableMap<ConfigurationVersion, Copies> versions = new TreeMap<>();

  /** The newest document that each member has begun to write or replicate. */
  private final Map<String, MemberDocument> latest = new HashMap<>();

  /** The writes in progress, by node and write ID. */
  private final Map<List<Object>, MemberDocument> writes = new HashMap<>();

  /**
   * The services that have led a quorum or followed in one of the {@link #attestingTerms}, and have
   * neither left nor been fenced.
   */
  private final Set<SimulatedService> active = new HashSet<>();

  /** The terms whose followers may have stopped waiting for all members. */
  private final Set<Long> attestingTerms = new HashSet<>();

  /** The instance that the committed record named when each activation was dispatched. */
  private final Map<Effect.PerformOperation, String> recordedInstances = new HashMap<>();

  /**
   * The copies of one configuration.
   *
   * @param storedBy the voters that have stored it
   * @param onDisk the members that have stored it, including those that are recovering
   * @param receivedBy the members that have had it in memory
   * @param rivals with {@code two_node} and fencing, the members that could continue alone without
   *     it
   */
  private record Copies(
      Element cib,
      Set<String> storedBy,
      Set<String> onDisk,
      Set<String> receivedBy,
      List<SimulatedService> rivals) {}

  CommitChecker(VirtualCluster cluster) {
    this.cluster = cluster;
    this.voters = new QuorumOracle(cluster, voter -> true);
    this.membership = new MembershipChecker(cluster);
  }

  /** Forgets what followed a backup, because restored members can use those versions again. */
  void forgetAfter(MemberDocument backup) {
    versions.tailMap(ConfigurationVersion.of(backup), false).clear();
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
      MemberDocument document = writes.remove(List.of(node, stored.writeId()));
      Copies copies = document == null ? null : versions.get(ConfigurationVersion.of(document));
      if (copies != null) {
        copies.onDisk().add(node);
        if (!document.recovering() || voters.isTwoNode(document.cib())) {
          copies.storedBy().add(node);
        }
      }
    } else if (input instanceof MemberInput.MessageReceived received
        && received.message() instanceof MemberMessage.Replicate arrived) {
      MemberMessage.Replicate copy = whole(arrived);
      versions
          .get(ConfigurationVersion.of(new MemberDocument(0, copy.cibTerm(), copy.cib())))
          .receivedBy()
          .add(node);
    }
  }

  private MemberMessage.Replicate whole(MemberMessage.Replicate message) {
    MemberMessage.CibChange change = message.change();
    return message
        .resolve(change == null ? null : replicated.get(List.of(message.term(), change.base())))
        .orElseThrow(() -> new InvariantViolation("a replicated change does not fit its base"));
  }

  private void recordVersion(
      SimulatedService writer, MemberDocument previous, MemberDocument document) {
    Element cib = document.cib();
    List<Set<String>> sets = voters.voterSets(cib);
    if (previous != null && previous.writtenIn() > 0 && writer.leads()) {
      membership.checkChange(writer, previous.cib(), cib);
      checkJointConsensus(previous, cib);
    }
    List<SimulatedService> rivals =
        voters.isTwoNode(cib)
                && cluster.fences()
                && !"false".equals(CibQueries.property(cib, "startup-fencing"))
            ? active.stream()
                .filter(each -> sets.stream().allMatch(set -> set.contains(each.node())))
                .toList()
            : List.of();
    versions.put(
        ConfigurationVersion.of(document),
        new Copies(
            cib, new TreeSet<>(), new TreeSet<>(), new TreeSet<>(Set.of(writer.node())), rivals));
  }

  /** Checks that the old voters are dropped only after a quorum of them has stored the new ones. */
  private void checkJointConsensus(MemberDocument previous, Element next) {
    List<Set<String>> after = voters.voterSets(next);
    List<Set<String>> before = voters.voterSets(previous.cib());
    // If only the settings change, only they distinguish the completion from a revert.
    boolean completes =
        before.size() == 2
            && after.equals(before.subList(0, 1))
            && (!before.get(0).equals(before.get(1))
                || Voters.of(next, Set.of())
                    .options()
                    .equals(Voters.of(previous.cib(), Set.of()).options()));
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
    Predicate<String> hasStored = copies.storedBy()::contains;
    QuorumOracle stored = new QuorumOracle(cluster, hasStored);
    // Until a change of the voters is complete, every quorum needs one of the previous two.
    return (stored.hasJointQuorum(copies.cib())
            || (stored.isLeavingTwoNode(copies.cib())
                && stored.hasQuorumOfPreviousVoters(copies.cib()))
            || (hasEnteredTwoNode(copies.cib())
                && voters.voterSets(copies.cib()).get(0).stream().anyMatch(hasStored))
            || !new QuorumOracle(cluster, hasStored.or(copies.onDisk()::contains).negate())
                .hasJointQuorum(copies.cib()))
        && copies.rivals().stream()
            .allMatch(each -> copies.receivedBy().contains(each.node()) || !active.contains(each));
  }

  /**
   * Returns whether a CIB's change to two voters is committed, so that every quorum needs one of
   * them.
   */
  private boolean hasEnteredTwoNode(Element cib) {
    return voters.isTwoNode(cib)
        && !voters.isLeavingTwoNode(cib)
        && versions.values().stream()
            .filter(each -> voters.voterSets(each.cib()).equals(voters.voterSets(cib)))
            .anyMatch(
                each ->
                    new QuorumOracle(cluster, each.storedBy()::contains)
                        .hasJointQuorum(each.cib()));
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
    if (message instanceof MemberMessage.Heartbeat heartbeat
        && (heartbeat.quorate() || heartbeat.allMembersSeen())) {
      attestingTerms.add(heartbeat.term());
    }
    if (((message instanceof MemberMessage.Heartbeat heartbeat && heartbeat.quorate())
            || (message instanceof MemberMessage.HeartbeatResponse response
                && attestingTerms.contains(response.term())))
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
    } else if (message instanceof MemberMessage.Replicate sent) {
      MemberMessage.Replicate copy = whole(sent);
      replicated.put(List.of(copy.term(), copy.number()), copy);
      recordWrite(service, new MemberDocument(copy.term(), copy.cibTerm(), copy.cib()));
    } else if (message instanceof MemberMessage.LeaveRequest) {
      fenced(service.node());
    } else if (message instanceof Effect.FenceNode action) {
      fencing(service, action);
    } else if (message instanceof Effect.PerformOperation action
        && action.request().type().isActivating()
        && cluster.fences()
        && RunQueries.claimsQuorum(service)) {
      checkRegistered(service, action);
    }
  }

  /** Checks the first attempt of an unfencing, on whichever node the leader has chosen. */
  @Override
  public void fencing(SimulatedService fencer, Effect.FenceNode action) {
    String target = action.request().target();
    if (action.request().unfences()
        && action.key().transition() > 0
        && unfencings.add(action.key())
        && fencer.leads()
        && RunQueries.claimsQuorum(fencer)
        && !committedRecord(fencer, action.term(), target).mayRun()) {
      throw new InvariantViolation(
          "%s unfenced %s before a quorum had recorded that node as up"
              .formatted(fencer.instance(), target));
    }
  }

  /** Checks that every later leader will know where an action can activate a resource. */
  private void checkRegistered(SimulatedService leader, Effect.PerformOperation action) {
    NodeRecord stored = committedRecord(leader, action.term(), action.node());
    if (!stored.mayRun()) {
      throw unrecorded(leader.instance(), action, "that node as up");
    }
    if (isTwoNode(leader)) {
      return;
    }
    recordedInstances.put(action, String.valueOf(stored.instance()));
    if (action.request().is(Task.START)
        && action.request().activates()
        && !action.request().meta().containsKey("clone_max")) {
      checkFencingsRecorded(leader, action);
    }
  }

  /** Checks that no later leader can unfence a node that still runs a recovered singleton. */
  private void checkFencingsRecorded(SimulatedService leader, Effect.PerformOperation start) {
    Element cib = latest.get(leader.node()).cib();
    for (String other : cluster.actualState().nodesOf(start.request().resource())) {
      if (!other.equals(start.node())
          && !cluster.actualState().canWrite(other)
          && hasValue(cib, "provides", "unfencing")
          && !hasValue(cib, "requires", "quorum|nothing")
          && mayBeUnfenced(committedRecord(leader, start.term(), other))) {
        throw unrecorded(leader.instance(), start, "the fencing of " + other);
      }
    }
  }

  /** A fenced incarnation stays out, even if a late migration has made it count as lost again. */
  private static boolean mayBeUnfenced(NodeRecord stored) {
    return stored.mayRun() && !stored.fenced();
  }

  private static boolean hasValue(Element cib, String name, String pattern) {
    return cib.descendants("nvpair").stream()
        .anyMatch(pair -> name.equals(pair.get("name")) && pair.get("value", "").matches(pattern));
  }

  private boolean isTwoNode(SimulatedService leader) {
    return voters.isTwoNode(latest.get(leader.node()).cib())
        || voters.isTwoNode(leader.machine().disk().durable().cib());
  }

  /** As in Raft, another leader can still replace what a quorum has stored for an earlier term. */
  private NodeRecord committedRecord(SimulatedService leader, long term, String node) {
    boolean twoNode = isTwoNode(leader);
    return versions
        .headMap(ConfigurationVersion.of(latest.get(leader.node())), true)
        .descendingMap()
        .entrySet()
        .stream()
        .filter(
            entry ->
                twoNode || (entry.getKey().writtenIn() == term && isCommitted(entry.getValue())))
        .findFirst()
        .map(entry -> NodeRecords.of(entry.getValue().cib()).get(node))
        .orElse(NodeRecord.NONE);
  }

  @Override
  public void ordered(String instance, Effect.PerformOperation action) {
    String recorded = recordedInstances.remove(action);
    String receiver = cluster.machine(action.node()).service().instance();
    if (recorded != null && instance == null && !recorded.equals(receiver)) {
      throw unrecorded("the leader", action, "the instance " + receiver);
    }
  }

  private static InvariantViolation unrecorded(
      String leader, Effect.PerformOperation action, String missing) {
    return new InvariantViolation(
        "%s dispatched %s to %s before a quorum had recorded %s"
            .formatted(leader, action.request().key(), action.node(), missing));
  }
}
