package io.rulemaker.membership.voter;

import io.rulemaker.membership.ConfigurationVersion;
import io.rulemaker.membership.MemberMessage;
import io.rulemaker.membership.Timers;
import io.rulemaker.membership.core.Disk;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.MemberView;
import io.rulemaker.membership.core.Outbox;
import io.rulemaker.membership.core.Quorum;
import io.rulemaker.membership.core.WitnessVote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a member out of elections while its disk may lack earlier votes or committed changes,
 * because the disk was empty or restored from a backup. Otherwise this member and an outdated
 * member could form a quorum that erases acknowledged changes.
 *
 * <p>A recovering member follows a leader and runs resources, but it does not campaign and its vote
 * is not counted. It regains its vote when a leader readmits it, when the cluster turns out to be
 * new, or through {@link DisasterRecovery}.
 */
final class Recovery {
  /** The number of lease periods after which an announcement expires unless it is repeated. */
  private static final int ANNOUNCEMENT_LEASES = 3;

  private final LocalNode self;
  private final Outbox out;
  private final Disk disk;
  private final MemberView view;
  private final Quorum quorum;
  private final WitnessVote witness;
  private final Campaigner campaigner;
  private final Map<String, Announcement> announcements = new HashMap<>();

  private record Announcement(MemberMessage.Recovering message, long receivedMs) {}

  Recovery(MemberContext member, Campaigner campaigner) {
    this.self = member.self();
    this.out = member.out();
    this.disk = member.disk();
    this.view = member.view();
    this.quorum = member.quorum();
    this.witness = member.witness();
    this.campaigner = campaigner;
    self.tables().add(announcements.keySet());
  }

  /** Announces that this member is recovering, immediately and once per lease period. */
  void announce() {
    if (disk.isRecovering()) {
      out.sendAll(view.others(), new MemberMessage.Recovering(self.instance(), disk.version()));
      out.timer(Timers.RECOVERY, self.leaseMs());
      witness.poll();
      disk.retryTerm(problem -> campaigner.seekLeader());
      bootstrapIfAllDisksEmpty();
    }
  }

  void handleAnnouncement(String sender, MemberMessage.Recovering message) {
    announcements.put(sender, new Announcement(message, self.nowMs()));
    bootstrapIfAllDisksEmpty();
  }

  /** Returns another member's recent announcement, or null if it is not known to be recovering. */
  MemberMessage.@Nullable Recovering announcementOf(String member) {
    Announcement last = announcements.get(member);
    long oldestMs = self.nowMs() - ANNOUNCEMENT_LEASES * self.leaseMs();
    return last != null && last.receivedMs() >= oldestMs ? last.message() : null;
  }

  /** Returns the connected members that are recovering, including this one. */
  List<String> members() {
    return view.members().stream()
        .filter(
            name -> name.equals(self.name()) ? disk.isRecovering() : announcementOf(name) != null)
        .toList();
  }

  /**
   * Processes a vote request. Ends recovery if no leader has ever written the CIB of either member,
   * which means that the cluster is new.
   */
  void handleVoteRequest(MemberMessage.VoteRequest request) {
    if (isNew(request.version()) && isNew(ConfigurationVersion.of(disk.latest()))) {
      end();
    }
  }

  void handleReadmission(MemberMessage.Readmit message) {
    view.observeTerm(message.term());
    if (message.instance().equals(self.instance())
        && disk.version().compareTo(message.version()) >= 0) {
      end();
    }
  }

  /**
   * Bootstraps a new cluster if all members have empty disks. A majority is not enough, because the
   * others may hold the cluster's history.
   */
  private void bootstrapIfAllDisksEmpty() {
    if (quorum.includesSelf()
        && isNew(disk.version())
        && quorum.counter().established().stream().allMatch(this::hasEmptyDisk)) {
      end();
    }
  }

  private boolean hasEmptyDisk(String member) {
    MemberMessage.Recovering announcement = announcementOf(member);
    return member.equals(self.name()) || (announcement != null && isNew(announcement.version()));
  }

  private static boolean isNew(ConfigurationVersion version) {
    return version.writtenIn() == 0;
  }

  private void end() {
    boolean writing = disk.isBusy() && !disk.latest().recovering();
    if (!disk.isRecovering() || writing) {
      return;
    }
    disk.endRecovery(
        problem -> {
          if (problem == null) {
            if (!isNew(disk.version())) {
              out.note("This member has caught up with the cluster and has regained its vote");
            }
            campaigner.seekLeader();
          }
        });
  }
}
