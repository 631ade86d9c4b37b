package io.rulemaker.cli;

import io.rulemaker.admin.common.EffectivePolicies;
import io.rulemaker.analysis.guard.OscillationDetector;
import io.rulemaker.analysis.simulate.EffectiveTime;
import io.rulemaker.analysis.simulate.SimulationListener;
import io.rulemaker.cli.console.Console;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Problem;

/**
 * Prints warnings on standard error about likely mistakes in the custom policies of the simulated
 * cluster.
 */
record PolicyAdvice(Console console) implements SimulationListener {
  @Override
  public void current(Cluster cluster, EffectiveTime time) {
    EffectivePolicies.warnings(cluster).forEach(console::error);
  }

  @Override
  public void decided(Decision decision) {
    Cluster cluster = decision.cluster();
    cluster.problems.stream()
        .filter(Problem::isCausedByPolicy)
        .forEach(problem -> console.error(problem.toString()));
    try {
      new OscillationDetector(cluster.policies)
          .check(new ClusterSnapshot(cluster.cib, cluster.now), decision);
    } catch (PolicyFailure e) {
      console.error(e.getMessage());
    }
  }
}
