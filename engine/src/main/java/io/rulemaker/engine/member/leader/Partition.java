package io.rulemaker.engine.member.leader;

import io.rulemaker.engine.control.Event;
import io.rulemaker.engine.control.Event.MembershipChanged;
import io.rulemaker.engine.member.MemberMessage.Heartbeat;
import io.rulemaker.engine.member.Reply;
import io.rulemaker.engine.member.configuration.Replication;
import io.rulemaker.engine.member.core.Core;
import io.rulemaker.engine.member.fencing.Fencings;
import io.rulemaker.engine.member.lease.LeaseGuard;
import io.rulemaker.engine.member.lease.Term;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of the cluster that a leader leads: its followers, and whether they are a quorum.
 *
 * @param claimAgain claims a new epoch, because a node has promised a higher one
 */
public record Partition(
    Core core,
    Term term,
    ControlLoop control,
    Replication replication,
    Fencings fencings,
    NodeRegistry registry,
    Runnable claimAgain) {
  /** Determines the quorum again, after followers or voters have changed. */
  void count() {
    if (term.count()) {
      fencings.quorumLost();
      registry.barrier().quorumLost();
    }
  }

  /** Takes an answer of the witness. */
  public void witnessAnswered() {
    term.guard().answered();
    // After a rollback of both members, only a document of a later epoch satisfies the witness.
    boolean rolledBack =
        core.enough(term.followers().names()) && core.witness.keepsLaterHistory(term.epoch());
    if (rolledBack || core.witness.isOutbid(term.epoch())) {
      claimAgain.run();
      return;
    }
    countAgain();
    replication.proceed();
  }

  /**
   * Notes that a node was confirmed to be down. If no other node is left that may run something,
   * there is nothing to wait for after a start ({@code two_node}, {@code wait_for_all}).
   */
  void confirmedDown() {
    if (registry.othersAreDown()) {
      core.votes.learnSawAll();
      countAgain();
    }
  }

  /** Counts the votes again, because a follower may have finished its recovery. */
  void voteReturned() {
    if (!term.quorate() && core.enough(term.followers().names())) {
      countAgain();
      replication.proceed();
    }
  }

  private void countAgain() {
    if (!term.quorate()) {
      count();
      if (term.quorate()) {
        control.take(new MembershipChanged(core.node(), List.of(), List.of(), List.of(), true));
      }
    }
  }

  /** Checks whether a quorum answered within the lease; if not, another member may lead by now. */
  public void checkFresh() {
    if (term.quorate() && term.lasts()) {
      term.guard().check();
    }
  }

  /** Drops the followers that have been silent for too long. */
  void dropSilent() {
    List<String> silent = term.guard().waits() ? List.of() : term.followers().silent();
    if (!silent.isEmpty()) {
      drop(silent);
    }
  }

  /** Drops the followers that are not in touch any more, and sends a heartbeat. */
  public void viewed() {
    List<String> gone = new ArrayList<>(term.followers().names());
    gone.removeAll(core.view());
    gone.remove(core.node());
    if (!gone.isEmpty()) {
      drop(gone);
    }
    term.followers().beat(term.surelyQuorate(), replication.order());
  }

  /** Asks a member to follow if the instance that runs there does not. */
  public void sees(String node, String instance) {
    if (!instance.equals(term.followers().instance(node))) {
      term.followers().forgetClaim(node);
      term.followers().claim(node, replication.order());
    }
  }

  /** Whether this leader has to resign because of another leader's heartbeat. */
  public boolean givesWayTo(Heartbeat other) {
    return other.quorate() != term.surelyQuorate()
        ? other.quorate()
        : term.followers().areFewerThan(other, term.quorate());
  }

  /** Removes a fenced node from the followers. */
  void away(String node) {
    term.followers().remove(node);
    registry.forget(node);
    count();
  }

  /**
   * Removes followers that are lost or have left, and tells the controller. Quorum is counted
   * first, because the event carries it. The event goes before all other work that waits, and
   * {@code catchUp} comes last, because it runs that work.
   */
  private void drop(List<String> nodes) {
    List<String> lost = new ArrayList<>(nodes);
    lost.removeIf(registry.farewells()::has);
    List<String> left = new ArrayList<>(nodes);
    left.removeAll(lost);
    nodes.forEach(term.followers()::remove);
    nodes.forEach(registry::forget);
    boolean wasQuorate = term.quorate();
    count();
    if (wasQuorate && !term.quorate() && witnessCouldRestoreQuorum()) {
      claimAgain.run(); // an election waits for its vote, and nothing is stopped meanwhile
    }
    List<Event> events = new ArrayList<>();
    events.add(new MembershipChanged(core.node(), List.of(), lost, left, term.quorate()));
    for (String node : nodes) {
      events.addAll(fencings.abandon(node, term.followers().names()));
    }
    LeaseGuard guard = term.guard();
    guard.firstOfAll(events);
    if (!term.quorate()) {
      guard.nothingToProve();
      replication.refuseAll(Reply.Kind.NO_QUORUM, "the members in touch are not quorate any more");
    }
    boolean needsWitness = term.quorate() && !core.enough(term.followers().names());
    if (needsWitness || !lost.isEmpty()) {
      guard.revalidate();
    }
    guard.catchUp();
  }

  private boolean witnessCouldRestoreQuorum() {
    return core.witness.isObservedRecently()
        && core.enough(core.witness.withAny(term.followers().names()));
  }
}
