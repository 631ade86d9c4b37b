package io.rulemaker.admin.analysis;

import io.rulemaker.controller.report.ResilienceSummary;
import io.rulemaker.controller.report.RuntimeFacts;
import io.rulemaker.membership.Reply;

/** Reads the results of the leader's background failure analysis from the cluster state. */
public final class Survival {
  private Survival() {}

  /** Returns the predicted impact of each failure, or null if it is unknown. */
  public static ResilienceSummary summary(Reply.State state) {
    return state.findings().survival() instanceof ResilienceSummary summary
        ? summary.asOf(state.cib(), state.quorate())
        : null;
  }

  /** Returns the cluster's number of networks, failure detection time and fencing duration. */
  public static RuntimeFacts runtimeFacts(Reply.State state) {
    ResilienceSummary summary = summary(state);
    RuntimeFacts facts = summary == null ? RuntimeFacts.UNKNOWN : summary.runtimeFacts();
    return facts.with(Reply.Fencing.averageMs(state.fencings()));
  }
}
