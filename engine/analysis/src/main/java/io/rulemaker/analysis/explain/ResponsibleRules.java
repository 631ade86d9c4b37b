package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.InstanceIds;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.act.QuorumVerdict;
import io.rulemaker.rules.demand.FailureLimit;
import io.rulemaker.rules.demand.FencingDemand;
import io.rulemaker.rules.demand.OnFailDemand;
import io.rulemaker.rules.demand.QuorumDemand;
import io.rulemaker.rules.observe.FailureReaction;
import io.rulemaker.rules.observe.QuorumPosture;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the custom rules that interrupt a resource or fence a node. Each rule is returned as {@code
 * rule "NAME" (FILE)}, followed by its reason if it gave one.
 */
record ResponsibleRules(Cluster cluster, PlacementReasons recording) {

  /** Returns the rules that stop, demote, move or recover a resource. */
  List<String> of(Resource resource) {
    Stream<String> interrupting = rules(conclusion -> interrupts(conclusion, resource)).stream();
    return Stream.concat(evictions(resource), interrupting).distinct().toList();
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
      if (reason instanceof Reason.Contribution c && c.score() < 0 && leaves(resource, c.node())) {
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
      return resource.hasFailed() && names(demand.resource(), resource);
    }
    if (conclusion instanceof FailureLimit limit) {
      return resource.hasFailed() && names(limit.resource(), resource);
    }
    if (conclusion instanceof FailureReaction) {
      return resource.hasFailed() || resource.seen.activeOn.stream().anyMatch(Node::standbyOnFail);
    }
    return !cluster.quorate
        && (conclusion instanceof QuorumDemand
            || conclusion instanceof QuorumPosture
            || conclusion instanceof QuorumVerdict);
  }

  private static boolean names(String id, Resource resource) {
    return id.equals(InstanceIds.stripInstanceNumber(resource.id))
        || FiredRules.concerns(id, resource);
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
