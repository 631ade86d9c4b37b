package io.rulemaker.scenarios.replay;

import io.rulemaker.rules.UserPolicies;
import io.rulemaker.rules.check.ClusterNames;
import io.rulemaker.rules.check.NameKind;
import io.rulemaker.scenarios.Scenario;
import io.rulemaker.scenarios.invariant.NodeAttributes;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.policy.PolicyWarnings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Collects the warnings about a scenario's files. A policy may use any name that the cluster has at
 * some time in the replay.
 */
@NullMarked
final class ReplayWarnings {
  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<UserPolicies> policies = new LinkedHashSet<>();
  private final ClusterNames names = new ClusterNames();

  void add(String warning) {
    warnings.add(warning);
  }

  void observe(Cluster cluster) {
    cluster
        .policies
        .user()
        .ifPresent(
            user -> {
              policies.add(user);
              PolicyWarnings.addNames(names, cluster);
            });
  }

  List<String> all(Scenario scenario) {
    names.add(NameKind.NODE_ATTRIBUTE, NodeAttributes.setBy(scenario));
    policies.forEach(each -> warnings.addAll(PolicyWarnings.of(each, names)));
    return List.copyOf(warnings);
  }
}
