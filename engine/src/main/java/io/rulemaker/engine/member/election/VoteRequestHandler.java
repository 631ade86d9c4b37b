package io.rulemaker.engine.member.election;

import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;

/**
 * Handles vote requests. A member grants its vote only if it follows no other leader, does not lead
 * a quorum itself, and has not promised a higher epoch. It grants the vote only after persisting
 * the promise, so it rejects lower epochs even after a restart.
 */
public record VoteRequestHandler(Core core) {
  /**
   * Returns why a vote request must be rejected, or null if it can be granted.
   *
   * @param leadsQuorum whether this member is known to lead a quorum
   * @param following the leader that this member follows; null if none
   */
  public String findRejectionReason(
      String claimant, MemberMessage.Claim claim, boolean leadsQuorum, FollowedLeader following) {
    if (claim.epoch() < core.disk.promised()) {
      return "a higher epoch was promised";
    }
    if (leadsQuorum) {
      return "this node leads a quorum";
    }
    if (following != null && !following.leader().equals(claimant)) {
      return "another leader is in touch";
    }
    return null;
  }

  /**
   * Rejects a vote request.
   *
   * @param leader the leader known to this member; null if none
   */
  public void deny(String claimant, MemberMessage.Claim claim, String leader, String why) {
    core.out.send(
        claimant, new MemberMessage.Deny(claim.epoch(), core.disk.promised(), leader, why));
  }

  /**
   * Promises the candidate's epoch and grants the vote once the promise is persisted, unless a
   * higher epoch has been promised in the meantime.
   */
  public void grant(String claimant, MemberMessage.Claim claim) {
    if (claim.epoch() == core.disk.durable().promised()) {
      core.out.send(claimant, VoteResponseBuilder.to(claim, core));
      return;
    }
    core.out.send(claimant, new MemberMessage.VotePending(claim.epoch()));
    core.disk.vote(
        claim.epoch(),
        problem -> {
          if (problem != null) {
            deny(claimant, claim, null, problem);
          } else if (core.disk.promised() == claim.epoch()) {
            core.out.send(claimant, VoteResponseBuilder.to(claim, core));
            core.out.timer(Timers.ELECTION, 2 * core.leaseMs());
          }
        });
  }
}
