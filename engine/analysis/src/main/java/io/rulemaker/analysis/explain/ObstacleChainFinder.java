package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reports every obstacle on a node, with each step that leads to it. */
final class ObstacleChainFinder extends ObstacleFinder {
  private final RootCauseFinder roots;

  ObstacleChainFinder(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {
    super(cluster, recording, outcome, new PromotionExplainer(cluster, recording, outcome));
    this.roots = new RootCauseFinder(cluster, recording, outcome);
  }

  @Override
  void addRejection(Resource part, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    addScores(part, node, visited, obstacles);
    addBlockedStart(part, node, visited, obstacles);
  }

  @Override
  String describeNotAllowed(Resource resource, Node node) {
    return "no constraint allows %s to run on %s".formatted(resource.id, node.name);
  }

  @Override
  void addVeto(
      Resource resource, Reason.Colocated veto, Set<Resource> visited, Set<Factor> obstacles) {
    Set<Factor> further = new LinkedHashSet<>();
    obstacles.addAll(vetoFactors(resource, veto, followColocation(veto, visited, further)));
    obstacles.addAll(further);
  }

  @Override
  List<Factor> whyPlacedNowhere(Resource resource) {
    return roots.whyPlacedNowhere(resource);
  }

  @Override
  void addShortfall(Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    int score = recording.score(resource, node);
    if (score < 0) {
      obstacles.add(
          condition(
              resource,
              node,
              "its score on this node is %s%s, but must be at least 0"
                  .formatted(Score.text(score), describeNegativeContributions(resource, node))));
      return;
    }
    if (!ConditionExplainer.nodeObstacle(node).isEmpty() || !resource.isManaged()) {
      return;
    }
    for (Node other : PlacementText.assigned(resource)) {
      int lead = recording.score(resource, other) - score;
      if (other != node && lead >= 0 && !addForcingConstraints(resource, other, obstacles)) {
        obstacles.add(
            condition(
                resource,
                node,
                other.name + (lead == 0 ? " has the same score" : " scores " + lead + " higher")));
        addUnmatchedRules(resource, node, obstacles);
      }
    }
  }

  /** Returns a "because of" clause naming what lowered the node's score; empty if nothing did. */
  private String describeNegativeContributions(Resource resource, Node node) {
    Set<String> names = new LinkedHashSet<>();
    for (Reason reason : recording.of(resource)) {
      if (reason instanceof Reason.Colocated c && c.node() == node && c.after() < c.before()) {
        names.add(c.by().explicit() ? fired.quote(c.source()) : ScoreSources.name(c.by()));
      } else if (reason instanceof Reason.Contribution c && c.node() == node && c.score() < 0) {
        List<String> conditions =
            new LocationRuleExplainer(cluster, resource, node).decidingConditions(c.source());
        names.add(
            "'"
                + fired.name(c.source())
                + "'"
                + (conditions.isEmpty() ? "" : ", where " + String.join(" and ", conditions)));
      }
    }
    return names.isEmpty() ? "" : " because of " + String.join(", ", names);
  }

  /** Adds the constraints that force the resource onto {@code other}. Returns true if any exist. */
  private boolean addForcingConstraints(Resource resource, Node other, Set<Factor> obstacles) {
    boolean found = false;
    for (Reason.Contribution c : recording.of(resource, Reason.Contribution.class)) {
      if (c.node() == other && c.score() >= Score.INFINITY) {
        obstacles.add(
            condition(
                resource,
                other,
                "'%s' forces it onto %s%s%s"
                    .formatted(
                        fired.name(c.source()),
                        other.name,
                        new LocationRuleExplainer(cluster, resource, other).because(c.source()),
                        ScoreSources.hint(c.source()))));
        found = true;
      }
    }
    return found;
  }
}
