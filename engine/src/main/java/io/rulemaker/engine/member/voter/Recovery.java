package io.rulemaker.engine.member.voter;

import io.rulemaker.engine.control.Effect;
import io.rulemaker.engine.member.DocumentOrder;
import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.MemberOutput;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a member out of elections while its disk may lack promises or committed changes, because it
 * was empty or restored from a backup. Together with an outdated member, it could otherwise form a
 * quorum that erases acknowledged changes.
 *
 * <p>A recovering member follows a leader and runs resources, but it does not campaign and its vote
 * is not counted. It regains its vote when a leader readmits it, when the cluster turns out to be
 * new, or through {@link DisasterRecovery}.
 */
final class Recovery {
  /** Number of leases after which an announcement that was not repeated is ignored. */
  private static final int ANNOUNCEMENT_LEASES = 3;

  private final Core core;
  private final Runnable whenRecovered;
  private final Map<String, Announcement> announcements = new HashMap<>();

  private record Announcement(MemberMessage.Recovering message, long receivedMs) {}

  /**
   * Creates the recovery state of a member.
   *
   * @param whenRecovered called when this member has its vote again
   */
  Recovery(Core core, Runnable whenRecovered) {
    this.core = core;
    this.whenRecovered = whenRecovered;
  }

  /** Announces, once per lease, that this member is recovering. */
  void announce() {
    if (core.isRecovering()) {
      core.out.sendAll(
          core.others(), new MemberMessage.Recovering(core.settings.instance(), stored()));
      core.out.timer(Timers.RECOVERY, core.leaseMs());
      core.witness.poll();
      bootstrapIfAllDisksEmpty();
    }
  }

  /** Processes the announcement of another member. */
  void handleAnnouncement(String sender, MemberMessage.Recovering message) {
    announcements.put(sender, new Announcement(message, core.nowMs()));
    bootstrapIfAllDisksEmpty();
  }

  /** Returns another member's recent announcement, or null if it is not known to be recovering. */
  MemberMessage.Recovering announcementOf(String member) {
    Announcement last = announcements.get(member);
    boolean recent =
        last != null && core.nowMs() - last.receivedMs() <= ANNOUNCEMENT_LEASES * core.leaseMs();
    return recent ? last.message() : null;
  }

  /** Returns the connected members that are recovering, including this one. */
  List<String> members() {
    return core.view().stream()
        .filter(
            name -> name.equals(core.node()) ? core.isRecovering() : announcementOf(name) != null)
        .toList();
  }

  /**
   * Processes a vote request. Ends recovery if no leader has ever written the CIB of either member,
   * which means that the cluster is new.
   */
  void handleVoteRequest(MemberMessage.Claim request) {
    if (isNew(request.document()) && isNew(DocumentOrder.of(core.disk.wanted()))) {
      end();
    }
  }

  /** Processes the permission to vote again. */
  void handleReadmission(MemberMessage.Readmit message) {
    core.observeEpoch(message.epoch());
    if (message.instance().equals(core.settings.instance())
        && stored().compareTo(message.document()) >= 0) {
      end();
    }
  }

  /**
   * Bootstraps a new cluster if all members have empty disks. A majority is not enough, because the
   * others may hold the cluster's history.
   */
  private void bootstrapIfAllDisksEmpty() {
    if (core.isMember()
        && isNew(stored())
        && core.votes.established().stream().allMatch(this::hasEmptyDisk)) {
      end();
    }
  }

  private boolean hasEmptyDisk(String member) {
    MemberMessage.Recovering announcement = announcementOf(member);
    return member.equals(core.node()) || (announcement != null && isNew(announcement.document()));
  }

  private static boolean isNew(DocumentOrder document) {
    return document.writtenIn() == 0;
  }

  private DocumentOrder stored() {
    return DocumentOrder.of(core.disk.durable());
  }

  private void end() {
    boolean writing = core.disk.isBusy() && !core.disk.wanted().recovering();
    if (!core.isRecovering() || writing) {
      return;
    }
    core.disk.endRecovery(
        problem -> {
          if (problem == null) {
            if (!isNew(stored())) {
              core.out.add(
                  new MemberOutput.Tell(
                      new Effect.Note("This member has caught up and votes again")));
            }
            whenRecovered.run();
          }
        });
  }
}
