package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.rules.Conclusions;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.act.QuorumVerdict;
import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.FencingHold;
import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.rules.demand.OrderDemand;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.observe.FailureReaction;
import io.rulemaker.rules.observe.QuorumPosture;
import io.rulemaker.rules.place.LeaveAlone;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.status.FailCounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the custom rules that decide an outcome by other means than a score or a ban. */
record ResponsibleRules(Cluster cluster, TransitionOutcome outcome) {
  /** Returns the rules that fence a node, defer its fencing, or put it in standby. */
  List<Factor> of(Node node) {
    List<Factor> rules =
        rules(
            "",
            each ->
                each instanceof FencingDemand demand
                        && (node.unclean() || node.resetNeeded())
                        && demand.node().equals(node.name)
                    || each instanceof FencingHold hold
                        && node.unclean()
                        && hold.node().equals(node.name));
    if (node.standbyOnFail() || node.unclean()) {
      node.active.forEach(
          each -> rules.addAll(reactions(each, node.unclean() ? "fence" : "standby")));
    }
    return rules;
  }

  /** Returns the rules that stop, demote or freeze a resource on every node. */
  List<Factor> ofConditions(Resource resource) {
    List<Factor> rules = reactions(resource, "block");
    rules.addAll(
        rules(
            resource.id,
            each ->
                each instanceof LeaveAlone frozen
                    ? FiredRules.concerns(frozen.resource(), resource)
                    : !cluster.quorate
                        && (each instanceof QuorumDemand
                            || each instanceof QuorumPosture
                            || each instanceof QuorumVerdict)));
    return rules;
  }

  /** Returns the rules that set the value which led to a built-in ban. */
  List<Factor> ofBan(Resource resource, Node node, String source) {
    return switch (source) {
      case NodeBan.FAIL_LIMIT ->
          rules(
              resource.id,
              each ->
                  each instanceof FailureLimit limit
                      && FiredRules.concerns(limit.resource(), resource)
                      && resource.primitives().stream()
                          .anyMatch(
                              part ->
                                  Objects.equals(
                                      cluster.policyThresholds.get(part), limit.threshold()))
                      && FailCounts.recorded(resource, node).count() < Score.INFINITY);
      case ScoreSources.NO_CAPACITY ->
          rules(
              resource.id,
              each ->
                  each instanceof CapacityDemand demand
                      && new CapacityShortage(cluster, resource, node).involves(demand));
      case "fail-stop" -> reactions(resource, "stop");
      case "__action_migration_auto__" -> reactions(resource, "migrate");
      default -> List.of();
    };
  }

  /** Returns the rules that react to a failure of a resource with a matching {@code on-fail}. */
  List<Factor> reactions(Resource resource, String onFailPattern) {
    List<String> failed =
        cluster.failedOperations.stream()
            .filter(each -> FiredRules.concerns(each.resource(), resource))
            .map(each -> each.xml().get("operation", ""))
            .toList();
    return rules(
        resource.id,
        each ->
            each instanceof OnFailDemand demand
                ? failed.contains(demand.operation())
                    && demand.onFail().matches(onFailPattern)
                    && FiredRules.concerns(demand.resource(), resource)
                : each instanceof FailureReaction override
                    && !failed.isEmpty()
                    && override.reaction().matches(onFailPattern));
  }

  /** Returns the rules that order a resource after one that is interrupted or down. */
  List<Factor> ofOrderings(Resource resource) {
    return rules(
        resource.id,
        each ->
            each instanceof OrderDemand order
                && order.kind().equals("Mandatory")
                && FiredRules.concerns(order.then(), resource)
                && ResourceNames.resolve(cluster, order.first()).stream()
                    .anyMatch(this::isInterrupted));
  }

  private boolean isInterrupted(Resource first) {
    return outcome.of(first).isEmpty()
        || Stream.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE)
            .anyMatch(task -> outcome.executed(first, task).findAny().isPresent());
  }

  /** Returns the custom rules, including overrides, that drew a matching conclusion. */
  private List<Factor> rules(String resource, Predicate<Object> conclusions) {
    Map<Derivation, Set<String>> values = new TreeMap<>(Comparator.comparing(Derivation::toString));
    for (Conclusions drawn : List.of(cluster.userConclusions, cluster.changedRules)) {
      drawn.each(
          (conclusion, rule) -> {
            if (conclusions.test(conclusion)) {
              Set<String> known = values.computeIfAbsent(rule, any -> new TreeSet<>());
              cluster
                  .policies
                  .justify(drawn, conclusion, rule, new FiredRules(cluster)::facts)
                  .ifPresent(why -> known.addAll(why.values()));
            }
          });
    }
    List<Factor> rules = new ArrayList<>();
    values.forEach(
        (rule, facts) ->
            rules.add(
                Clauses.withValues(
                    new Factor(
                        Type.RULE,
                        Impact.OTHER,
                        resource,
                        List.of(),
                        rule.rule(),
                        rule.policy(),
                        0,
                        List.copyOf(facts),
                        "decided by " + rule))));
    return rules;
  }
}
