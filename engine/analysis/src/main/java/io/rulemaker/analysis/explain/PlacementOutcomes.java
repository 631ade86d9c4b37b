package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Explains whether a resource runs on a node after the transition. */
final class PlacementOutcomes {
  private final Cluster cluster;
  private final TransitionOutcome outcome;
  private final RestartExplainer restarts;
  private final DependencyExplainer dependencies;
  private final PromotionExplainer promotions;
  private final ObstacleFinder obstacles;

  PlacementOutcomes(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {
    this.cluster = cluster;
    this.outcome = outcome;
    this.restarts = new RestartExplainer(outcome);
    this.dependencies = new DependencyExplainer(cluster, outcome);
    this.promotions = new PromotionExplainer(cluster, recording, outcome);
    this.obstacles = new ObstacleChainFinder(cluster, recording, outcome);
  }

  Standing of(Resource resource, Node node) {
    Role now = PlacementText.now(resource).get(node);
    Role then = outcome.of(resource).get(node);
    if (then == null) {
      String answer =
          now == null
              ? resource.id + " does not run on " + node.name + ":"
              : resource.id + " runs on " + node.name + " but will not stay:";
      return new Standing(false, answer, texts(obstacles.of(resource, node)));
    }
    List<String> blocked = blocked(resource, node);
    if (!blocked.isEmpty()) {
      String answer = resource.id + " is considered active on " + node.name + " and is blocked:";
      return new Standing(true, answer, blocked);
    }
    List<String> missing = missingMemberObstacles(resource, node);
    if (!missing.isEmpty()) {
      String answer = resource.id + " is only partially active on " + node.name;
      return new Standing(true, answer + ":", missing);
    }
    Clone clone = promotable(resource);

    String role = clone == null ? "" : then == Role.PROMOTED ? ", promoted" : ", unpromoted";
    String answer = resource.id + verb(resource, node, now != null) + node.name + role;
    if (clone != null && then != Role.PROMOTED) {
      return new Standing(
          true,
          answer + ". It is not promoted there because:",
          texts(promotions.whyNot(clone, node)));
    }
    List<String> details = now == null ? predecessors(resource, node) : restarts.of(resource, node);
    return new Standing(true, answer + (details.isEmpty() ? "." : ":"), details);
  }

  /**
   * Explains why a resource runs nowhere or, for a promotable clone, is promoted nowhere. Returns
   * the reasons that all candidate nodes have in common. If they have none in common, returns the
   * reasons of every node.
   */
  List<String> everywhere(Resource resource, Iterable<Node> nodes) {
    Map<Node, Role> then = outcome.of(resource);
    Clone clone = promotable(resource);
    if (!then.isEmpty() && (clone == null || then.containsValue(Role.PROMOTED))) {
      return List.of();
    }
    Set<Node> assigned = PlacementText.assigned(resource);
    Set<String> all = new LinkedHashSet<>();
    Set<String> common = null;
    for (Node node : nodes) {
      boolean relevant =
          !then.isEmpty()
              ? then.containsKey(node)
              : assigned.isEmpty() ? node.available() && !node.remote : assigned.contains(node);
      if (relevant) {
        List<String> points =
            then.isEmpty()
                ? texts(obstacles.of(resource, node))
                : texts(promotions.whyNot(clone, node));
        all.addAll(points);
        common = common == null ? new LinkedHashSet<>(points) : common;
        common.retainAll(points);
      }
    }
    return List.copyOf(common == null || common.isEmpty() ? all : common);
  }

  /** Returns the failures that block a resource on a node until an operator cleans them up. */
  private List<String> blocked(Resource resource, Node node) {
    return resource.primitives().stream()
        .filter(part -> part.isBlocked() && part.seen.activeOn.contains(node))
        .map(part -> part.id + " is " + ConditionExplainer.describeBlock(cluster, part))
        .toList();
  }

  private String verb(Resource resource, Node node, boolean now) {
    if (!now) {
      return " will run on ";
    }
    if (node.unclean() || !node.online()) {
      return " was last seen on ";
    }
    return startsOn(resource, node).isEmpty() ? " runs on " : " will be restarted on ";
  }

  /** Returns the resource's start actions that will run on a node. */
  private List<Action> startsOn(Resource resource, Node node) {
    return outcome.executed(resource, Task.START).filter(start -> start.node() == node).toList();
  }

  private List<String> predecessors(Resource resource, Node node) {
    List<Action> starts = startsOn(resource, node);
    return starts.isEmpty() ? List.of() : dependencies.describePredecessors(starts.get(0));
  }

  /** Returns the obstacles for each group member that will not run on the node. */
  private List<String> missingMemberObstacles(Resource resource, Node node) {
    List<String> missing = new ArrayList<>();
    if (resource instanceof Group group) {
      for (Primitive member : group.members) {
        if (!outcome.of(member).containsKey(node)) {
          texts(obstacles.of(member, node)).forEach(point -> missing.add(member.id + ": " + point));
        }
      }
    }
    return missing;
  }

  /** Returns the promotable clone of a clone, instance or bundle, or null if there is none. */
  static Clone promotable(Resource resource) {
    Clone clone =
        resource instanceof Clone self
            ? self
            : resource instanceof Bundle bundle ? bundle.inner() : resource.enclosingClone();
    return clone != null && clone.config.promotable() ? clone : null;
  }

  private static List<String> texts(List<Factor> factors) {
    return factors.stream().map(Factor::text).distinct().toList();
  }
}
