package io.rulemaker.membership.voter;

import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.status.StatusReplica;

/**
 * Requests the configuration or status from the leader if its heartbeats have advertised a newer
 * version for a full lease period. A message may have been lost, or may have arrived before this
 * member became a follower. Without this, a missed status update would go unnoticed until the next
 * update, which may be much later.
 */
final class ReplicaLagMonitor {
  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final StatusReplica replica;
  private final Lag configuration = new Lag();
  private final Lag status = new Lag();

  ReplicaLagMonitor(MemberContext member) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.replica = member.replica();
  }

  /** Compares this member's versions with those advertised in a leader's heartbeat. */
  void compare(String leader, MemberMessage.Heartbeat heartbeat) {
    if (configuration.isDue(
        ConfigurationVersion.of(disk.latest()).compareTo(heartbeat.version()) < 0)) {
      out.send(
          leader,
          new MemberMessage.ReplicateResponse(
              heartbeat.term(), 0, "it did not receive the latest version", 0));
    }
    boolean upToDate =
        replica.term() == heartbeat.term() && replica.number() >= heartbeat.statusNumber();
    boolean behind = heartbeat.statusNumber() != 0 && !upToDate;
    if (behind) {
      replica.markOutdated();
    }
    if (status.isDue(behind)) {
      out.send(leader, new MemberMessage.Resync(heartbeat.term()));
    }
  }

  /** Tracks how long the local configuration or status has lagged behind the leader's. */
  private final class Lag {
    private long sinceMs = Long.MAX_VALUE;

    /**
     * Returns whether to request an update, which is due once per lease period while this member is
     * behind.
     */
    boolean isDue(boolean behind) {
      sinceMs = behind ? Math.min(sinceMs, self.nowMs()) : Long.MAX_VALUE;
      boolean due = behind && self.nowMs() - sinceMs >= self.leaseMs();
      sinceMs = due ? self.nowMs() : sinceMs;
      return due;
    }
  }
}
