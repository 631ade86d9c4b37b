package io.rulemaker.cli.live;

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
import java.util.List;

/** Prints warnings to standard error about user policies that look wrong for a given cluster. */
public record PolicyAdvice(Console console) implements SimulationListener {
  @Override
  public void current(Cluster cluster, EffectiveTime time) {
    printWarnings(cluster);
  }

  @Override
  public void decided(Decision decision) {
    decision.cluster().problems.stream()
        .filter(Problem::isCausedByPolicy)
        .forEach(problem -> console.error(problem.toString()));
    try {
      Cluster cluster = decision.cluster();
      OscillationDetector.check(new ClusterSnapshot(cluster.cib, cluster.now), decision);
    } catch (PolicyFailure e) {
      console.error(e.getMessage());
    }
  }

  /**
   * Prints warnings about the policies with which a cluster was observed.
   *
   * @return the number of warnings printed
   */
  public int printWarnings(Cluster cluster) {
    List<String> warnings = EffectivePolicies.warnings(cluster);
    warnings.forEach(console::error);
    return warnings.size();
  }
}
