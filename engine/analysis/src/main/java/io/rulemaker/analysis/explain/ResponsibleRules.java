package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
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
                each instanceof FencingDemand demand && demand.node().equals(node.name)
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
    List<Factor> rules = reactions(resource, "stop|block");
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
                      && FailCounts.recorded(resource, node).count() < Score.INFINITY);
      case ScoreSources.NO_CAPACITY ->
          rules(
              resource.id,
              each ->
                  each instanceof CapacityDemand demand
                      && FiredRules.concerns(demand.resource(), resource));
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
    Map<String, Factor> rules = new TreeMap<>();
    BiConsumer<Object, Derivation> collect =
        (conclusion, rule) -> {
          if (conclusions.test(conclusion)) {
            rules.put(
                rule.toString(),
                new Factor(
                    Type.RULE,
                    Impact.OTHER,
                    resource,
                    List.of(),
                    rule.rule(),
                    rule.policy(),
                    0,
                    List.of(),
                    "decided by " + rule));
          }
        };
    cluster.userConclusions.each(collect);
    cluster.changedRules.forEach(collect);
    return new ArrayList<>(rules.values());
  }
}
