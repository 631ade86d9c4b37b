package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.rules.BuiltInChange;
import io.rulemaker.rules.PolicyFailure;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the override of a built-in rule that keeps a service down, by repeating the decision with
 * fewer overrides. An override can change any step of a decision, and one that disables a rule
 * draws no conclusion that could be traced.
 */
final class OverrideFinder {
  private final Cluster cluster;
  private final TransitionOutcome outcome;

  /** The repeated decisions by number of overrides; empty if those overrides fail by themselves. */
  private final Map<Integer, Optional<TransitionOutcome>> trials = new HashMap<>();

  OverrideFinder(Cluster cluster, TransitionOutcome outcome) {
    this.cluster = cluster;
    this.outcome = outcome;
  }

  /**
   * Adds the override without which more instances would reach a role, unless it is named already.
   */
  void addTo(List<Factor> factors, Resource resource, Role role) {
    String name = InstanceIds.stripInstanceNumber(resource.id);
    cluster
        .policies
        .findFailingOverride(
            fewer ->
                trials
                    .computeIfAbsent(fewer.changes().size(), size -> decide(fewer))
                    .map(trial -> trial.count(name, role) > outcome.count(name, role))
                    .orElse(!fewer.changes().isEmpty()))
        .filter(change -> factors.stream().noneMatch(each -> each.file().equals(change.file())))
        .ifPresent(change -> factors.add(Math.min(1, factors.size()), factor(resource, change)));
  }

  private static Factor factor(Resource resource, BuiltInChange change) {
    String rule = change.rule().name();
    String text = "decided by rule \"%s\" (%s)".formatted(rule, change);
    return new Factor(
        Type.RULE, Impact.OTHER, resource.id, List.of(), rule, change.file(), 0, List.of(), text);
  }

  private Optional<TransitionOutcome> decide(PolicySet policies) {
    try {
      return Optional.of(
          new TransitionOutcome(
              Explainer.of(cluster.cib, policies, cluster.now).decision(), List.of()));
    } catch (PolicyFailure e) {
      return Optional.empty();
    }
  }
}
