package io.rulemaker.admin.analysis;

import io.rulemaker.analysis.survive.UnwritableMembers;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.port.PeerLink;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.report.SurvivalVerdict;
import io.rulemaker.membership.Reply;
import io.rulemaker.membership.Voting.WitnessVerdict;

/** Reads the results of the leader's background failure analysis from the cluster state. */
public final class Survival {
  private Survival() {}

  /** Returns the predicted impact of each failure, or null if it is unknown. */
  public static ResilienceSummary summary(Reply.State state) {
    return state.findings().survival() instanceof ResilienceSummary summary
        ? asOf(summary, state)
        : null;
  }

  /** Returns a summary with its verdict adjusted to the votes and disks of a state. */
  public static ResilienceSummary asOf(ResilienceSummary summary, Reply.State state) {
    // The analysis assumes that the witness votes.
    int members = Members.of(state.cib()).map(all -> all.names().size()).orElse(2);
    boolean witnessVotes = !lacksWitnessVote(state);
    SurvivalVerdict verdict =
        state.quorate() && !witnessVotes && 2 * (state.members().size() - 1) <= members
            ? SurvivalVerdict.no("the witness's vote is unavailable")
            : summary.asOf(state.cib(), state.quorate()).verdict();
    return summary.with(
        UnwritableMembers.correct(
            verdict, state.cib(), summary.runtimeFacts(), state.members(), witnessVotes));
  }

  /** Returns whether there is a witness whose vote the reporting member cannot rely on. */
  public static boolean lacksWitnessVote(Reply.State state) {
    // By design, the witness has no vote while the number of members is odd.
    boolean needed = Members.of(state.cib()).map(all -> all.names().size() % 2 == 0).orElse(true);
    boolean down =
        state.links().stream().anyMatch(it -> it.node().equals(PeerLink.WITNESS) && !it.up());
    WitnessVerdict verdict = state.voting().witness();
    return needed && (down || (verdict != null && verdict != WitnessVerdict.WOULD_GRANT));
  }

  /** Returns the cluster's number of networks, failure detection time and fencing duration. */
  public static RuntimeFacts runtimeFacts(Reply.State state) {
    ResilienceSummary summary = summary(state);
    RuntimeFacts facts = summary == null ? RuntimeFacts.UNKNOWN : summary.runtimeFacts();
    return facts.with(Reply.Fencing.averageMs(state.fencings()));
  }
}
