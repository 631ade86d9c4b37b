package io.rulemaker.analysis.explain;

import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.act.QuorumVerdict;
import io.rulemaker.rules.demand.CapacityDemand;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.rules.demand.OrderDemand;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.observe.FailureReaction;
import io.rulemaker.rules.observe.QuorumPosture;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the custom rules that decide the actions of a resource or fence a node. Each rule is
 * returned as {@code rule "NAME" (FILE)}, followed by its reason if it gave one.
 */
record ResponsibleRules(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {

  /** Returns the rules that start, stop, move, promote, demote or recover a resource. */
  List<String> of(Resource resource) {
    Set<String> rules = new LinkedHashSet<>();
    if (cluster.policies.user().isPresent() || !cluster.userConclusions.rules().isEmpty()) {
      addPlacingRules(resource, new HashSet<>(), rules);
      rules.addAll(rules(conclusion -> interrupts(conclusion, resource)));
    }
    return List.copyOf(rules);
  }

  /**
   * Adds the rules that change the node or role of a resource, or of a resource that it follows.
   */
  private void addPlacingRules(Resource resource, Set<Resource> visited, Set<String> rules) {
    if (!changes(resource) || !visited.add(resource)) {
      return;
    }
    evictions(resource).forEach(rules::add);
    Node node = resource.placement.assigned();
    if (node != null && !resource.seen.activeOn.contains(node)) {
      for (Node other : cluster.nodes) {
        if (other != node && other.available() && resource.placement.allowed().contains(other)) {
          rules.addAll(ScoreComparison.ofNodes(recording, resource, node, other).decidingRules());
        }
      }
    }
    rules.addAll(new RoleChangeExplainer(cluster, recording, outcome).decidingRules(resource));
    for (Reason.Colocated c : recording.of(resource, Reason.Colocated.class)) {
      boolean matters =
          c.score() > 0 ? c.node() == node : !resource.seen.active() || leaves(resource, c.node());
      if (matters && !c.fromDependent()) {
        c.by().primary().primitives().forEach(each -> addPlacingRules(each, visited, rules));
      }
    }
  }

  /** Returns whether a primitive starts, stops, moves or changes its role. */
  private static boolean changes(Resource resource) {
    Node node = resource.placement.assigned();
    return node == null
        || !resource.seen.activeOn.contains(node)
        || (resource.role() == Role.PROMOTED) != (resource.placement.nextRole() == Role.PROMOTED);
  }

  /** Returns the rules that request the fencing of a node. */
  List<String> of(Node node) {
    return rules(each -> each instanceof FencingDemand demand && demand.node().equals(node.name));
  }

  /**
   * Returns the rules that gave a negative score to a node that the resource leaves or is demoted
   * on.
   */
  private Stream<String> evictions(Resource resource) {
    List<String> sources = new ArrayList<>();
    for (Reason reason : recording.of(resource)) {
      if (reason instanceof Reason.ScoreChange c && c.score() < 0 && leaves(resource, c.node())) {
        sources.add(c.source());
      } else if (reason instanceof Reason.PromotionContribution c && c.score() < 0) {
        if (isDemoted(resource) && resource.seen.activeOn.contains(c.node())) {
          sources.add(c.source());
        }
      }
    }
    return sources.stream().filter(ScoreSources::isRule);
  }

  private static boolean leaves(Resource resource, Node node) {
    return resource.seen.activeOn.contains(node) && resource.placement.assigned() != node;
  }

  private static boolean isDemoted(Resource resource) {
    return resource.role() == Role.PROMOTED && resource.placement.nextRole() != Role.PROMOTED;
  }

  private boolean interrupts(Object conclusion, Resource resource) {
    if (conclusion instanceof OnFailDemand demand) {
      return resource.hasFailed() && FiredRules.concerns(demand.resource(), resource);
    }
    if (conclusion instanceof FailureLimit limit) {
      return resource.hasFailed() && FiredRules.concerns(limit.resource(), resource);
    }
    if (conclusion instanceof CapacityDemand demand) {
      return FiredRules.concerns(demand.resource(), resource) && lacksCapacity(resource);
    }
    if (conclusion instanceof OrderDemand order) {
      return FiredRules.concerns(order.then(), resource)
          && followsInterruption(resource, order.first());
    }
    if (conclusion instanceof FailureReaction) {
      return resource.hasFailed() || resource.seen.activeOn.stream().anyMatch(Node::standbyOnFail);
    }
    return !cluster.quorate
        && (conclusion instanceof QuorumDemand
            || conclusion instanceof QuorumPosture
            || conclusion instanceof QuorumVerdict);
  }

  private boolean lacksCapacity(Resource resource) {
    return recording.of(resource, Reason.Contribution.class).stream()
        .anyMatch(c -> c.source().equals(ScoreSources.NO_CAPACITY));
  }

  /**
   * Returns whether a healthy resource could stay on its node, but the first one is interrupted.
   */
  private boolean followsInterruption(Resource resource, String first) {
    return !resource.hasFailed()
        && resource.seen.activeOn.contains(resource.placement.initiallyAssigned())
        && ResourceNames.resolve(cluster, first).stream()
            .flatMap(each -> each.primitives().stream())
            .anyMatch(each -> each.hasFailed() || changes(each));
  }

  /**
   * Returns the custom rules, including overrides of built-in rules, that produced a conclusion
   * matching the predicate.
   */
  private List<String> rules(Predicate<Object> conclusions) {
    List<String> rules = new ArrayList<>();
    BiConsumer<Object, Derivation> collect =
        (conclusion, rule) -> {
          if (conclusions.test(conclusion)) {
            rules.add(rule.toString());
          }
        };
    cluster.userConclusions.each(collect);
    cluster.changedRules.forEach(collect);
    return rules.stream().distinct().sorted().toList();
  }
}
