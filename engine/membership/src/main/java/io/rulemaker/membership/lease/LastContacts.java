package io.rulemaker.membership.lease;

import io.rulemaker.membership.MemberMessage.FetchResponse;
import io.rulemaker.membership.core.Contacts;
import io.rulemaker.membership.core.LocalNode;
import io.rulemaker.membership.core.MemberContext;
import io.rulemaker.membership.core.Quorum;
import java.util.HashMap;
import java.util.Map;

/**
 * Determines the last contact with a member: the time from which its standing lasts for at most two
 * leases, unless there is a quorum in a later term. "Watchdog timing" in {@code
 * docs/design/protocol.md} has the derivation. All times are monotonic, in ms.
 */
public final class LastContacts {
  private final LocalNode self;
  private final Contacts contacts;
  private final Quorum quorum;
  private final Term term;
  private final long electedMs;

  /** The silences that this leader and each of its voters have reported at the election. */
  private final Map<String, Map<String, Long>> reports = new HashMap<>();

  private final boolean electedByMembers;
  private final boolean electedByWitness;
  private final long witnessContactMs;

  /** Collects what the voters know. Call when the term begins. */
  public LastContacts(MemberContext member, Term term, Map<String, FetchResponse> votes) {
    this.self = member.self();
    this.contacts = member.contacts();
    this.quorum = member.quorum();
    this.term = term;
    this.electedMs = self.nowMs();
    reports.put(self.name(), contacts.silencesMs());
    votes.forEach(
        (voter, state) -> {
          if (state.silencesMs() != null) {
            reports.put(voter, state.silencesMs());
          }
        });
    this.electedByMembers = quorum.isQuorum(reports.keySet());
    this.electedByWitness = quorum.isQuorum(term.votesOf(reports.keySet()));
    this.witnessContactMs = member.witness().rivalExpiryMs() - member.witness().leaseMs();
  }

  /**
   * Returns the last contact with another member. This leader must have quorum.
   *
   * @param leaseMs the longest lease that the member or its leaders may have used
   */
  public long of(String node, long leaseMs) {
    long earlierTermsMs = term.quorateSinceMs() + leaseMs;
    if (term.quorateSinceMs() == electedMs && electedByMembers) {
      earlierTermsMs = reportedMs(node, leaseMs);
    } else if (term.quorateSinceMs() == electedMs
        && electedByWitness
        && quorum.voters().areWitnessAnd(self.name(), node)) {
      earlierTermsMs = Math.max(witnessContactMs, reportedMs(node, leaseMs));
    }
    return Math.max(contacts.heardMs(node), earlierTermsMs);
  }

  /**
   * An earlier leader needed the answers of one of the voters. It may have sent heartbeats to the
   * node for one more lease. A voter knows best when it has led.
   */
  private long reportedMs(String node, long leaseMs) {
    long latestMs = Long.MIN_VALUE;
    for (Map.Entry<String, Map<String, Long>> report : reports.entrySet()) {
      for (Map.Entry<String, Long> silence : report.getValue().entrySet()) {
        String leader = silence.getKey();
        long heardMs = electedMs - silence.getValue();
        if (leader.equals(report.getKey())) {
          latestMs = Math.max(latestMs, heardMs + leaseMs);
        } else if (!reports.containsKey(leader)) {
          latestMs = Math.max(latestMs, leader.equals(node) ? heardMs : heardMs + leaseMs);
        }
      }
    }
    return latestMs;
  }
}
