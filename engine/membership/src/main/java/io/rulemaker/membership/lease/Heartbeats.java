package io.rulemaker.membership.lease;

import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.Heartbeat;
import io.rulemaker.membership.MemberMessage.VoteRequest;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.PreferredSurvivor;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import io.rulemaker.membership.fencing.FencingCoordinator;
import io.rulemaker.membership.status.StatusReplica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends a leader's heartbeats, and vote requests to the members that are not its followers. */
public final class Heartbeats {
  private static final int HEARTBEATS_PER_EXECUTOR_HEARTBEAT = 3;

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final StatusReplica replica;
  private final PreferredSurvivor survivor;
  private final long term;
  private final Followers followers;
  private final CommittedCib committed;
  private final FencingCoordinator fencings;
  private final Map<String, Long> voteRequestedAtMs = new HashMap<>();
  private final Map<String, Long> unregisteredSinceMs = new HashMap<>();

  private long lastSentMs;

  /** The last heartbeat that was also sent to the registered executors; null before the first. */
  private @Nullable Heartbeat lastToAll;

  /** When this leader last resumed its heartbeats after a stall of its own, in ms. */
  private long resumedMs = Long.MIN_VALUE;

  private boolean watchdogsReleased;

  Heartbeats(
      MemberContext member,
      long term,
      Followers followers,
      CommittedCib committed,
      FencingCoordinator fencings) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
    this.witness = member.witness();

    this.replica = member.replica();
    this.survivor = member.survivor();
    this.term = term;
    this.followers = followers;
    this.committed = committed;
    this.fencings = fencings;
    self.tables().addForTerm(voteRequestedAtMs.keySet());
    this.lastSentMs = self.nowMs();
  }

  /** Broadcasts a heartbeat, and requests the votes of the witness and of new members. */
  void broadcast(boolean quorate) {
    resumedMs = hasStalled() ? self.nowMs() : resumedMs;
    lastSentMs = self.nowMs();
    send(create(quorate));
    if (disk.promised() > term) {
      return; // Do not request votes for this term, because a re-election is in progress.
    }
    witness.requestVote(term);
    view.members().stream().filter(node -> !followers.has(node)).forEach(this::requestVote);
  }

  /**
   * Sends a heartbeat, but only about once per lease to the registered executors, unless it has
   * news for them. There may be hundreds, and the lease does not depend on them.
   */
  private void send(Heartbeat heartbeat) {
    List<String> registering = updateRegistering();
    if (view.executors().isEmpty()
        || lastToAll == null
        || !heartbeat.quorate()
        || !lastToAll.quorate()
        || heartbeat.lossDetectionMs() != lastToAll.lossDetectionMs()
        || heartbeat.sentMs() - lastToAll.sentMs()
            >= HEARTBEATS_PER_EXECUTOR_HEARTBEAT * heartbeat.lossDetection().heartbeatMs()) {
      lastToAll = heartbeat;
      out.broadcast(heartbeat);
    } else {
      out.sendAll(view.others(), heartbeat);
      out.sendAll(registering, heartbeat);
    }
  }

  /**
   * Returns the executors that have been expected to register for less than a lease. One that takes
   * longer is waiting for admission or is overloaded, and more heartbeats would not help it.
   */
  private List<String> updateRegistering() {
    List<String> nodes =
        view.executors().stream().filter(node -> !followers.isIntroduced(node)).toList();
    unregisteredSinceMs.keySet().retainAll(Set.copyOf(nodes));
    long nowMs = self.nowMs();
    return nodes.stream()
        .filter(
            node -> nowMs - unregisteredSinceMs.computeIfAbsent(node, it -> nowMs) < self.leaseMs())
        .toList();
  }

  public Heartbeat create(boolean quorate) {
    Invariant.check(
        !quorate || term == disk.promised(),
        "a leader announces quorum only while its term is that of its last vote",
        term,
        disk.promised());
    return new Heartbeat(
        term,
        self.nowMs(),
        followers.names(),
        quorate,
        quorum.attestsAllMembersSeen(),
        committed.version(),
        replica.term() == term ? replica.number() : 0,
        fencings.targets(),
        self.lossDetectionMs(),
        watchdogsReleased,
        followers.responseTimesMs(),
        survivor.node(),
        !view.executors().isEmpty() && disk.detectsPowerOff());
  }

  /**
   * Sets whether heartbeats release the followers from self-fencing. A change triggers an immediate
   * heartbeat.
   */
  public void releaseWatchdogs(boolean released) {
    if (released != watchdogsReleased) {
      watchdogsReleased = released;
      out.timer(Timers.HEARTBEAT, 0);
    }
  }

  /** Requests a member's vote now, unless the given service instance is already a follower. */
  public void invite(String node, String instance) {
    if (!followers.has(node, instance)) {
      voteRequestedAtMs.remove(node);
      requestVote(node);
    }
  }

  /** Sends a vote request to a member, at most four times per lease period. */
  public void requestVote(String node) {
    long lastMs = voteRequestedAtMs.getOrDefault(node, Long.MIN_VALUE / 2);
    if (self.nowMs() - lastMs >= self.leaseMs() / 4 || self.nowMs() < lastMs) {
      voteRequestedAtMs.put(node, self.nowMs());
      out.send(node, new VoteRequest(term, committed.version(), self.instance()));
    }
  }

  private boolean hasStalled() {
    return lastSentMs < self.nowMs() - self.leaseMs();
  }

  /**
   * Returns the followers that have not answered within the response timeout. After a stall of the
   * leader itself, they first get two leases to answer. The list is also empty just after the loss
   * detection time has changed, because the previous heartbeat interval may have been longer.
   */
  public List<String> unresponsiveFollowers() {
    long sinceMs = self.nowMs() - self.responseTimeoutMs();
    boolean stalled = hasStalled() || resumedMs > self.nowMs() - 2 * self.leaseMs();
    return stalled || self.lease().changedMs() > sinceMs
        ? List.of()
        : followers.silentSince(sinceMs);
  }
}
