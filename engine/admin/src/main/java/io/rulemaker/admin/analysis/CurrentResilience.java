package io.rulemaker.admin.analysis;

import io.rulemaker.admin.common.Cibs;
import io.rulemaker.analysis.survive.Progress;
import io.rulemaker.cib.Element;
import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.membership.Reply;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The failure analysis of one cluster state. The leader's background analysis gets no CPU time on a
 * busy host, so a client that waits for the result may have to compute it.
 */
@NullMarked
public record CurrentResilience(Reply.State state, Analyzer analyzer) {
  /** Returns a value that is equal for the states that have the same analysis. */
  public String key() {
    return ResilienceSummary.basisOf(cib()) + " " + state.settled();
  }

  /** Returns the leader's analysis, unless it is outdated and there is a leader to replace it. */
  public Optional<ResilienceSummary> fromLeader() {
    String basis = ResilienceSummary.basisOf(cib());
    return Optional.ofNullable(Survival.summary(state))
        .filter(summary -> summary.basis().equals(basis) || state.leader() == null);
  }

  /** Simulates every single failure, which is slow. Pass the result to {@link #adjust}. */
  public ResilienceSummary compute(Progress progress) {
    Element cib = cib().copy().set("execution-date", Long.toString(Cibs.nowSeconds()));
    return analyzer.runReporting(
        new ResilienceAnalysis(cib, state.policies(), Survival.runtimeFacts(state)), progress);
  }

  /** Adjusts the result for a state with the same {@link #key} to the votes of this state. */
  public ResilienceSummary adjust(ResilienceSummary computed) {
    return Survival.asOf(computed, state);
  }

  private Element cib() {
    return Objects.requireNonNull(state.cib());
  }
}
