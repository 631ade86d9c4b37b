package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.MembershipChanged;
import io.rulemaker.engine.member.MemberMessage.Heartbeat;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.fencing.FencingCoordinator;
import io.rulemaker.engine.member.lease.LeaseGuard;
import io.rulemaker.engine.member.lease.Term;
import java.util.ArrayList;
import java.util.List;

/**
 * The leader's partition: its followers and whether they form a quorum.
 *
 * @param claimAgain starts an election in a new epoch, used when a node has promised a higher one
 */
public record Partition(
    Core core,
    Term term,
    ControlLoop control,
    Replication replication,
    FencingCoordinator fencings,
    NodeRegistry registry,
    Runnable claimAgain) {
  /** Recomputes quorum after the followers or voters have changed. */
  void count() {
    if (term.count()) {
      fencings.quorumLost();
      registry.barrier().quorumLost();
      if (witnessCouldRestoreQuorum()) {
        claimAgain.run(); // an election waits for its vote, and nothing is stopped meanwhile
      }
    }
  }

  /** Handles a response from the witness. */
  public void handleWitnessResponse() {
    term.guard().answered();
    // After both members were rolled back, the witness accepts only a CIB from a later epoch.
    boolean rolledBack =
        core.enough(term.followers().names()) && core.witness.hasNewerCibVersion(term.epoch());
    if (rolledBack || core.witness.hasVotedInHigherEpoch(term.epoch())) {
      claimAgain.run();
      return;
    }
    recountVotes();
    replication.proceed();
  }

  /**
   * Handles the confirmation that a node is down. If no other node may be running resources, the
   * startup wait for all members ends ({@code two_node}, {@code wait_for_all}).
   */
  void confirmedDown() {
    if (registry.othersAreDown()) {
      core.votes.recordAllMembersSeen();
      recountVotes();
    }
  }

  /** Recounts the votes, because a follower may have finished its recovery. */
  void handleVoteRestored() {
    if (!term.quorate() && core.enough(term.followers().names())) {
      recountVotes();
      replication.proceed();
    }
  }

  private void recountVotes() {
    if (!term.quorate()) {
      count();
      if (term.quorate()) {
        control.take(new MembershipChanged(core.node(), List.of(), List.of(), List.of(), true));
      }
    }
  }

  /**
   * Checks that a quorum has responded within the lease; otherwise another member may be leader by
   * now.
   */
  public void checkLeaseValid() {
    if (term.quorate() && term.lasts()) {
      term.guard().check();
    }
  }

  /** Drops the followers that have been silent for too long. */
  void dropUnresponsive() {
    List<String> silent = term.guard().waits() ? List.of() : term.followers().silent();
    if (!silent.isEmpty()) {
      drop(silent);
    }
  }

  /** Drops the followers that are no longer connected, and sends a heartbeat. */
  public void viewed() {
    List<String> gone = new ArrayList<>(term.followers().names());
    gone.removeAll(core.view());
    gone.remove(core.node());
    if (!gone.isEmpty()) {
      drop(gone);
    }
    term.followers().beat(term.hasConfirmedQuorum(), replication.order());
  }

  /** Sends a vote request to a member whose current instance is not a follower. */
  public void sees(String node, String instance) {
    if (!instance.equals(term.followers().instance(node))) {
      term.followers().resetVoteRequestLimit(node);
      term.followers().claim(node, replication.order());
    }
  }

  /** Returns whether this leader must step down because of another leader's heartbeat. */
  public boolean shouldYieldTo(Heartbeat other) {
    return other.quorate() != term.hasConfirmedQuorum()
        ? other.quorate()
        : term.followers().isOutrankedBy(other, term.quorate());
  }

  /** Removes a fenced node from the followers. */
  void away(String node) {
    term.followers().remove(node);
    registry.forget(node);
    count();
  }

  /**
   * Removes followers that were lost or have left, and notifies the controller. Quorum is recounted
   * first, because the event includes it. The event is queued ahead of all other deferred work, and
   * {@code catchUp} comes last because it runs that work.
   */
  private void drop(List<String> nodes) {
    List<String> lost = new ArrayList<>(nodes);
    lost.removeIf(registry.leaveRequests()::has);
    List<String> left = new ArrayList<>(nodes);
    left.removeAll(lost);
    nodes.forEach(term.followers()::remove);
    nodes.forEach(registry::forget);
    count();
    List<Event> events = new ArrayList<>();
    events.add(new MembershipChanged(core.node(), List.of(), lost, left, term.quorate()));
    for (String node : nodes) {
      events.addAll(fencings.abandon(node, term.followers().names()));
    }
    LeaseGuard guard = term.guard();
    guard.enqueueFirst(events);
    if (!term.quorate()) {
      guard.cancelRevalidation();
      replication.rejectAllQueued(
          Reply.Kind.NO_QUORUM, "the members in touch are not quorate any more");
    }
    boolean needsWitness = term.quorate() && !core.enough(term.followers().names());
    if (needsWitness || !lost.isEmpty()) {
      guard.revalidate();
    }
    guard.catchUp();
  }

  private boolean witnessCouldRestoreQuorum() {
    return core.witness.isObservedRecently()
        && core.enough(core.witness.withKnownWitness(term.followers().names()));
  }
}
