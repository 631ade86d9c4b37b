package io.rulemaker.membership.leader.replication;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.port.MemberDocument;
import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.Invariant;
import io.rulemaker.membership.MemberMessage.Replicate;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.leader.context.LeaderContext;
import io.rulemaker.membership.leader.control.LeaderController;
import io.rulemaker.membership.lease.Followers;
import io.rulemaker.membership.lease.SnapshotSender;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replicates the leader's newest CIB to the disks of its followers and to its own. The CIB is
 * resent to each follower until that follower has persisted it.
 */
public final class ReplicationProgress {
  private final LocalNode self;
  private final SnapshotSender snapshots;
  private final Disk disk;
  private final long term;
  private final Followers followers;
  private final LeaderController control;

  private Replicate newest;

  /** Whether the newest document is committed, so that no response is awaited. */
  private boolean committed;

  /**
   * Whether the local disk has stored the uncommitted CIB since the last call to {@link
   * #pollLocalAcknowledgement}.
   */
  private boolean localAcknowledgement;

  private long lastNumber;
  private long sentMs;
  private long beganMs;
  private final Set<String> storedBy = new HashSet<>();

  /** The nodes that failed to persist a CIB. */
  private final Set<String> failing = new HashSet<>();

  ReplicationProgress(LeaderContext leader) {
    this.self = leader.member().self();
    this.snapshots = leader.term().snapshots();
    this.disk = leader.member().disk();
    this.term = leader.term().number();
    this.followers = leader.term().followers();
    this.control = leader.control();
    recordCommitted(leader.committed().document());
  }

  /** Persists a new CIB locally and sends it to all followers. */
  public void send(Element cib) {
    Invariant.check(committed, "only one configuration change is replicated at a time");
    newest = new Replicate(term, ++lastNumber, term, cib);
    committed = false;
    beganMs = self.nowMs();
    sentMs = self.nowMs();
    storedBy.clear();
    store();
    followers.others().forEach(node -> snapshots.sendCib(node, newest));
  }

  /** Records that the newest CIB is committed, so that no replication is in progress. */
  void recordCommitted(MemberDocument document) {
    newest = new Replicate(term, ++lastNumber, document.writtenIn(), document.requireCib());
    committed = true;
    storedBy.clear();
  }

  /** Returns the nodes that have acknowledged persisting the newest CIB. */
  public Set<String> storedBy() {
    return storedBy;
  }

  /** Returns the nodes whose last attempt to persist a CIB failed. */
  Set<String> failing() {
    return failing;
  }

  /** Returns the members that have the newest CIB in memory, but cannot store it in time. */
  Set<String> unwritable() {
    boolean overdue = self.nowMs() - beganMs > self.responseTimeoutMs();
    return followers.names().stream()
        .filter(
            node ->
                (overdue || failing.contains(node)) && followers.hasReceived(node, newest.number()))
        .collect(Collectors.toSet());
  }

  private void store() {
    Replicate copy = newest;
    disk.store(
        copy.cibTerm(),
        copy.requireCib(),
        problem -> localAcknowledgement |= recordWrite(self.name(), copy.number(), problem));
  }

  /** Returns whether the local disk has stored the uncommitted CIB since the last call. */
  public boolean pollLocalAcknowledgement() {
    boolean stored = localAcknowledgement;
    localAcknowledgement = false;
    return stored;
  }

  /** Records the result of a node's write. Returns true if it stored the uncommitted CIB. */
  public boolean recordWrite(String node, long number, @Nullable String problem) {
    snapshots.recordCibReceived(node, number);
    if (problem != null && snapshots.isSendingCib(node)) {
      return false; // The result of that write will show whether the node still has a problem.
    }
    if (problem != null) {
      if (failing.add(node)) {
        control.note(
            node + " could not store the configuration: " + problem, () -> failing.contains(node));
      }
      return false;
    }
    failing.remove(node);
    if (!committed && newest.number() == number) {
      storedBy.add(node);
      return true;
    }
    return false;
  }

  /** Resends the CIB to followers that failed to persist it or did not respond. */
  public void resend() {
    failing.retainAll(followers.names());
    if (!committed && self.nowMs() - sentMs >= self.leaseMs()) {
      // A node drops the message if it arrives before the node has become a follower.
      sentMs = self.nowMs();
      for (String node : followers.others()) {
        if (!storedBy.contains(node) && !failing.contains(node)) {
          snapshots.resendCib(node, newest);
        }
      }
    }
    for (String node : List.copyOf(failing)) {
      if (node.equals(self.name())) {
        store();
      } else {
        snapshots.resendCib(node, newest);
      }
    }
  }

  /**
   * Sends the newest CIB to a new follower, unless that CIB is committed and the follower already
   * has it.
   *
   * @param stored the configuration version on the follower's disk
   */
  public void sendCibIfStale(String node, ConfigurationVersion stored) {
    MemberDocument document = new MemberDocument(0, newest.cibTerm(), newest.requireCib());
    if (!committed || stored.compareTo(ConfigurationVersion.of(document)) != 0) {
      snapshots.resendCib(node, newest);
    }
  }
}
