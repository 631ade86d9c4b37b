package io.rulemaker.cli.live;

import io.rulemaker.cli.console.Console;
import io.rulemaker.engine.ClusterSnapshot;
import io.rulemaker.engine.Decision;
import io.rulemaker.engine.model.Cluster;
import io.rulemaker.engine.model.Node;
import io.rulemaker.engine.model.Problem;
import io.rulemaker.engine.simulate.EffectiveTime;
import io.rulemaker.engine.simulate.SimulationListener;
import io.rulemaker.engine.trial.OscillationDetector;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.UserPolicies;
import java.util.List;

/** Prints warnings to standard error about user policies that look wrong for a given cluster. */
public record PolicyAdvice(Console console) implements SimulationListener {
  @Override
  public void current(Cluster cluster, EffectiveTime time) {
    tell(cluster);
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
  public int tell(Cluster cluster) {
    return cluster.policies.user().map(user -> tell(user, cluster)).orElse(0);
  }

  private int tell(UserPolicies user, Cluster cluster) {
    List<String> nodes = cluster.nodes.stream().map((Node node) -> node.name).toList();
    List<String> unknown = user.unknownNames(nodes, cluster.resourcesById.keySet());
    user.warnings().forEach(console::error);
    unknown.forEach(console::error);
    return user.warnings().size() + unknown.size();
  }
}
