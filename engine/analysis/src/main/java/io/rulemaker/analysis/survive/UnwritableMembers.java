package io.rulemaker.analysis.survive;

import io.rulemaker.cib.Element;
import io.rulemaker.controller.Members;
import io.rulemaker.controller.QuorumOptions;
import io.rulemaker.controller.Voters;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.controller.report.SurvivalVerdict;
import io.rulemaker.controller.status.NodeState;
import io.rulemaker.scheduler.config.DiskHealth;
import java.util.Collection;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;

/** Corrects a survival verdict, because the failure simulation assumes that all members vote. */
public final class UnwritableMembers {
  private UnwritableMembers() {}

  /**
   * Returns the verdict without the votes that the connected members cannot store.
   *
   * @param witnessVotes whether the vote of the witness, if there is one, is available
   */
  public static SurvivalVerdict correct(
      SurvivalVerdict verdict,
      Element cib,
      RuntimeFacts facts,
      List<String> connected,
      boolean witnessVotes) {
    List<String> unwritable = NodeState.unwritable(cib, connected);
    if (unwritable.isEmpty() || verdict.negative()) {
      return verdict;
    }
    Set<String> initial = facts.quorum() == null ? Set.copyOf(connected) : facts.quorum().members();
    Set<String> members = Members.of(cib).map(Members::names).orElse(initial);
    Voters stored =
        Voters.read(
            cib,
            members,
            facts.quorum() == null ? QuorumOptions.DEFAULT : facts.quorum().options());
    Set<String> voters = stored.members();
    List<String> available =
        voters.stream()
            .filter(voter -> Voters.isWitness(voter) ? witnessVotes : connected.contains(voter))
            .filter(voter -> !unwritable.contains(voter))
            .toList();
    IntSummaryStatistics votes = votesOf(available, stored.options());
    if (available.isEmpty()
        || 2 * (votes.getSum() - votes.getMax()) <= stored.options().votesOf(voters)) {
      return SurvivalVerdict.no(DiskHealth.describe(unwritable));
    }
    // The next leader considers these members lost, in addition to the failure.
    String condition =
        "if no service depends on %s, which cannot store a vote in time"
            .formatted(String.join(", ", unwritable));
    return verdict.answer().equals("yes")
        ? SurvivalVerdict.yes(
            verdict.reason().isEmpty() ? condition : condition + ", and " + verdict.reason())
        : verdict;
  }

  private static IntSummaryStatistics votesOf(Collection<String> voters, QuorumOptions options) {
    return voters.stream().mapToInt(voter -> options.votesOf(List.of(voter))).summaryStatistics();
  }
}
