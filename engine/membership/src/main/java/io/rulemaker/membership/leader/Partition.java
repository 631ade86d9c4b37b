package io.rulemaker.membership.leader;

import io.rulemaker.controller.Event;
import io.rulemaker.controller.Event.MembershipChanged;
import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.registry.NodeRegistry;
import io.rulemaker.membership.leader.registry.QuorumFiles;
import io.rulemaker.membership.leader.replication.Replication;
import io.rulemaker.membership.lease.Followers;
import io.rulemaker.membership.lease.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The leader's partition: its followers and whether they form a quorum. */
public final class Partition {
  private final LocalNode self;
  private final MemberView view;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final Term term;
  private final Replication replication;
  private final FencingCoordinator fencings;
  private final NodeRegistry registry;

  private final QuorumFiles files;
  private final ControlLoop loop;
  private final Reelection reelection;

  /** Whether an executor that is missing after a restart of all members counts as down. */
  private final boolean assumesMissingNodesDown;

  Partition(
      LeaderContext leader, Replication replication, ControlLoop loop, Reelection reelection) {

    this.self = leader.member().self();
    this.view = leader.member().view();
    this.quorum = leader.member().quorum();
    this.witness = leader.member().witness();
    this.term = leader.term();
    this.replication = replication;
    this.fencings = leader.fencings();
    this.registry = leader.registry();

    this.files = leader.files();
    this.loop = loop;
    this.reelection = reelection;
    this.assumesMissingNodesDown = leader.start().assumesMissingNodesDown();
  }

  /** Recomputes quorum after the followers or voters have changed. */
  void count() {
    if (term.count()) {
      fencings.quorumLost();

      if (witnessCouldRestoreQuorum()) {
        // Start a re-election, which waits for the witness's vote without stopping resources.
        reelection.campaign();
      }
    }
  }

  /** Adds a member to the followers, in place of any earlier instance, and counts its vote. */
  void addMember(String node, FetchResponse state) {
    if (term.followers().has(node)) {
      fencings.abandon(node, term.followers().names()).forEach(loop::submit);
    }
    term.followers().add(node, state.vote(), Followers.LONG_AGO_MS);
    term.snapshots().forget(node);
    fencings.inheritedCalls().replace(node, state.fenceCalls());
    registry.admit(node, state);
    files.add(node, state);
    quorum.counter().setAllMembersSeen(node, state.vote().allMembersSeen());
    count();
    // If quorum depends on the new follower, defer work until its first heartbeat response.
    term.checkLease();
  }

  /** Starts a re-election, because another node knows a higher term or newer state. */
  void requestNewTerm() {
    reelection.campaign();
  }

  public void handleWitnessResponse() {
    if (term.resumeIfConfirmed()) {
      loop.catchUp();
    }
    // If both members were restored from backups, the witness requires a newer CIB than theirs. A
    // re-election rewrites the CIB in a later term, which the witness accepts.
    boolean rolledBack =
        quorum.isQuorum(term.followers().names()) && witness.hasNewerCibVersion(term.number());
    if (rolledBack || witness.hasVotedInHigherTerm(term.number())) {
      reelection.campaign();
      return;
    }
    recountVotes();
    loop.advanceReplication();
  }

  /**
   * Handles the confirmation that a node is down. With {@code two_node} or {@code wait_for_all},
   * quorum initially requires that all members have been seen. That requirement is lifted once all
   * absent members are known to be down.
   */
  void confirmedDown() {
    if (registry.peers().othersAreDown()) {
      quorum.counter().recordAllMembersSeen();
      recountVotes();
    }
  }

  /** Recounts the votes, because a follower may have finished its recovery. */
  void handleVoteRestored() {
    if (!term.quorate() && quorum.isQuorum(term.followers().names())) {
      recountVotes();
      loop.advanceReplication();
    }
  }

  private void recountVotes() {
    if (!term.quorate()) {
      count();
      if (term.quorate()) {
        loop.submit(new MembershipChanged(self.name(), List.of(), List.of(), List.of(), true));
      }
    }
  }

  /**
   * Drops the members that have been silent for too long, and the executors that did not register.
   */
  void dropUnresponsive() {
    drop(term.guard().isLeaseInDoubt() ? List.of() : term.heartbeats().unresponsiveFollowers());
    dropOverdue();
  }

  /** Drops the members and executors that are no longer connected. */
  public void dropDisconnected() {
    List<String> disconnected = new ArrayList<>(term.followers().others());
    disconnected.removeAll(view.members());
    Set<String> connected = Set.copyOf(view.executors());
    term.followers().executors().stream()
        .filter(node -> !connected.contains(node))
        .forEach(disconnected::add);
    drop(disconnected);
    dropOverdue();
  }

  private void dropOverdue() {
    List<String> overdue = registry.awaited().overdue();
    for (String node : overdue) {
      if (assumesMissingNodesDown && term.quorate() && !view.executors().contains(node)) {
        registry.assumeDown(node);
      }
    }
    drop(overdue);
  }

  /** Removes a fenced follower. Returns the same events as {@link #remove}. */
  List<Event> removeFenced(String node) {
    return remove(List.of(node), List.of(node));
  }

  /**
   * Removes followers, recounts quorum, and reassigns the fencings that they were executing.
   *
   * @return the failures of the fencings that no remaining node can execute
   */
  private List<Event> remove(List<String> nodes, List<String> lost) {
    nodes.forEach(term.followers()::remove);
    nodes.forEach(registry.leaveRequests()::forget);
    lost.forEach(registry::recordLost);
    count();
    if (!term.quorate()) {
      fencings.quorumLost(); // A minority may fence only its own nodes.
    }
    List<Event> failures = new ArrayList<>();
    nodes.forEach(node -> failures.addAll(fencings.abandon(node, term.followers().names())));
    return failures;
  }

  /**
   * Removes nodes that were lost or have left, and notifies the controller. The order matters:
   * quorum is recounted before the membership event is built, and that event is queued before
   * {@code catchUp} runs the deferred work.
   */
  void drop(List<String> nodes) {
    if (nodes.isEmpty()) {
      return;
    }
    List<String> lost = new ArrayList<>(nodes);
    lost.removeIf(
        node -> registry.leaveRequests().has(node) || registry.guard().contact(node) == null);
    List<String> left = new ArrayList<>(nodes);
    left.removeAll(lost);
    List<Event> events = remove(nodes, lost);
    events.add(0, new MembershipChanged(self.name(), List.of(), lost, left, term.quorate()));
    term.guard().enqueueFirst(events);
    if (!term.quorate()) {
      term.resumeIfMinority();
      replication.rejectAllQueued(Reply.Kind.NO_QUORUM, "the connected members have lost quorum");
    }
    boolean needsWitness = term.quorate() && !quorum.isQuorum(term.followers().names());
    if (needsWitness || !lost.isEmpty()) {
      term.revalidateLease();
    }
    loop.catchUp();
  }

  private boolean witnessCouldRestoreQuorum() {
    return witness.isObservedRecently()
        && quorum.isQuorum(witness.withKnownWitness(term.followers().names()));
  }
}
