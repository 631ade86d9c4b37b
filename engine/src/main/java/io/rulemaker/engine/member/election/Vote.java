package io.rulemaker.engine.member.election;

import io.rulemaker.engine.member.MemberMessage;
import io.rulemaker.engine.member.Timers;
import io.rulemaker.engine.member.core.Core;

/**
 * How a member answers a claim. It grants the claim only if it follows no other leader, leads no
 * quorum itself, and promised no higher epoch. It answers when the promise is on its disk: from
 * then on it obeys no lower epoch, not even after a restart.
 */
public record Vote(Core core) {
  /**
   * Returns why a claim cannot be granted; null if it can.
   *
   * @param leadsQuorum whether this member is sure to lead a quorum
   * @param following the leader that this member follows; null if it follows none
   */
  public String objection(
      String claimant, MemberMessage.Claim claim, boolean leadsQuorum, Following following) {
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
   * Refuses a claim.
   *
   * @param leader the leader that this member knows of; null if it knows of none
   */
  public void deny(String claimant, MemberMessage.Claim claim, String leader, String why) {
    core.out.send(
        claimant, new MemberMessage.Deny(claim.epoch(), core.disk.promised(), leader, why));
  }

  /**
   * Promises the claimant's epoch, and grants the claim when the promise is on disk, unless a
   * higher epoch was promised meanwhile.
   */
  public void grant(String claimant, MemberMessage.Claim claim) {
    if (claim.epoch() == core.disk.durable().promised()) {
      core.out.send(claimant, Grants.to(claim, core));
      return;
    }
    core.out.send(claimant, new MemberMessage.VotePending(claim.epoch()));
    core.disk.vote(
        claim.epoch(),
        problem -> {
          if (problem != null) {
            deny(claimant, claim, null, problem);
          } else if (core.disk.promised() == claim.epoch()) {
            core.out.send(claimant, Grants.to(claim, core));
            core.out.timer(Timers.ELECTION, 2 * core.leaseMs());
          }
        });
  }
}
