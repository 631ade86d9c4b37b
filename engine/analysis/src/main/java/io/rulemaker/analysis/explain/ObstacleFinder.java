package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds why a resource will not run on a node, following its dependencies to the root cause. */
record ObstacleFinder(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {

  /** Returns the obstacles, strongest first; never empty. */
  List<String> of(Resource resource, Node node) {
    Set<String> obstacles = new LinkedHashSet<>();
    collect(resource, node, new HashSet<>(), obstacles);
    if (obstacles.isEmpty()) {
      obstacles.add("another node has the same score");
    }
    return List.copyOf(obstacles);
  }

  private void collect(Resource resource, Node node, Set<Resource> visited, Set<String> obstacles) {
    String obstacle = ConditionExplainer.nodeObstacle(node);
    if (!obstacle.isEmpty()) {
      obstacles.add(node.name + " is " + obstacle + describeCause(node));
    }
    Resource part = part(resource, node);
    if (part == null) {
      String number = resource instanceof Bundle ? "replicas" : "clone-max";
      if (obstacle.isEmpty()) {
        recording.scores(resource, node).forEach(each -> addBan(resource, each, obstacles));
        obstacles.add(
            "all instances that " + number + " of " + resource.id + " allows run on other nodes");
      }
      return;
    }
    if (!visited.add(part)) {
      return;
    }
    ConditionExplainer.obstacles(cluster, part)
        .forEach(each -> obstacles.add(each.sentence(part.id)));
    if (part.placement.initiallyAssigned() != node) {
      addScores(part, node, visited, obstacles);
    }
    if (outcome.of(part).isEmpty() || part.placement.assigned() == node) {
      // Scores alone do not explain the outcome, so check whether the start is blocked.
      for (Action start : part.plan.actionsCreatedFor(Task.START)) {
        addBlockingReasons(start, visited, obstacles);
        part.plan
            .actionsCreatedFor(Task.STOP)
            .forEach(stop -> addBlockingReasons(stop, visited, obstacles));
        if (obstacles.isEmpty() && start.reason() != null) {
          obstacles.add("its start is blocked: " + start.reason());
        }
      }
    }
  }

  private String describeCause(Node node) {
    if (node.unclean() && outcome.fences(node)) {
      return ": it is being fenced";
    }
    if (node.connection() != null && !node.online()) {
      // A remote node comes online when its connection resource starts.
      String id = node.connection().id;
      return ConditionExplainer.obstacles(cluster, node.connection()).stream()
          .findFirst()
          .map(condition -> ": " + condition.sentence(id))
          .orElse(": it comes online when its connection resource " + id + " starts");
    }
    return "";
  }

  /**
   * Returns the primitive to examine when a resource does not run on a node. For a group, this is
   * the first member that does not run there. For a clone or bundle, it is an instance that runs
   * nowhere, or null if every instance runs somewhere.
   */
  private Resource part(Resource resource, Node node) {
    if (resource instanceof Primitive) {
      return resource;
    }
    if (resource instanceof Group group) {
      return group.members.stream()
          .filter(member -> !outcome.of(member).containsKey(node))
          .findFirst()
          .orElse(group.members.get(0));
    }
    if (resource instanceof Bundle bundle) {
      return bundle.replicas.stream()
          .map(Bundle.Replica::container)
          .filter(container -> outcome.of(container).isEmpty())
          .findFirst()
          .orElse(null);
    }
    return ((Clone) resource)
        .instances.stream()
            .filter(instance -> outcome.of(instance).isEmpty() && !instance.seen.removed())
            .min(Comparator.comparing(each -> !PlacementText.assigned(each).contains(node)))
            .map(instance -> part(instance, node))
            .orElse(null);
  }

  /** Adds the reasons an action is blocked, except those already covered by other obstacles. */
  private void addBlockingReasons(Action action, Set<Resource> visited, Set<String> obstacles) {
    Function<Resource, List<String>> whyStopped = other -> whyPlacedNowhere(other, visited);
    for (String wait :
        new DependencyExplainer(cluster, outcome).blockingCauses(action, whyStopped)) {
      if (obstacles.stream().noneMatch(wait::endsWith)) {
        obstacles.add(wait);
      }
    }
  }

  /** Returns why no node is assigned to a resource, as one sentence for each distinct cause. */
  private List<String> whyPlacedNowhere(Resource resource, Set<Resource> visited) {
    if (!PlacementText.assigned(resource).isEmpty() || visited.contains(resource)) {
      return List.of();
    }
    Map<String, List<String>> nodesByCause = new LinkedHashMap<>();
    for (Node node : cluster.nodes.stream().filter(Node::available).toList()) {
      Set<String> causes = new LinkedHashSet<>();
      collect(resource, node, new HashSet<>(visited), causes);
      nodesByCause
          .computeIfAbsent(String.join("; ", causes), key -> new ArrayList<>())
          .add(node.name);
    }
    nodesByCause.remove("");
    return nodesByCause.entrySet().stream()
        .map(
            each ->
                "%s cannot run on %s: %s"
                    .formatted(resource.id, String.join(", ", each.getValue()), each.getKey()))
        .toList();
  }

  private void addScores(
      Resource resource, Node node, Set<Resource> visited, Set<String> obstacles) {
    if (resource.placement.allowed() == null || !resource.placement.allowed().contains(node)) {
      String hint = cluster.options().symmetric ? "" : " (symmetric-cluster is false)";
      obstacles.add(
          "no constraint allows %s to run on %s%s".formatted(resource.id, node.name, hint));
      obstacles.addAll(new LocationRuleExplainer(cluster, resource, node).unmatchedRules());
      return;
    }
    if (resource.placement.allowed().score(node) > -Score.INFINITY) {
      addShortfall(resource, node, obstacles);
      return;
    }
    for (Reason.ScoreChange change : recording.scores(resource, node)) {
      if (change instanceof Reason.Colocated c && c.vetoes()) {
        addColocation(c, node, visited, obstacles);
      }
      addBan(resource, change, obstacles);
    }
  }

  private void addBan(Resource resource, Reason.ScoreChange change, Set<String> obstacles) {
    // Skip bans that come from target-role or from another obstacle; those are reported separately.
    if (change instanceof Reason.Contribution
        && change.score() <= -Score.INFINITY
        && !change.source().equals("target-role")
        && !ScoreSources.isConsequence(change.source())) {
      obstacles.add(new BanExplainer(cluster).sentence(resource, change.node(), change.source()));
    }
  }

  /**
   * Adds the obstacles caused by a colocation, including those that keep the other resource off the
   * node.
   */
  private void addColocation(
      Reason.Colocated reason, Node node, Set<Resource> visited, Set<String> obstacles) {
    Colocation by = reason.by();
    if (reason.fromDependent()) {
      obstacles.add(
          "its dependent resource %s (%s) cannot run on %s"
              .formatted(
                  by.dependent().id,
                  (by.explicit() ? "constraint " : "") + ScoreSources.name(by),
                  node.name));
      collect(by.dependent(), node, visited, obstacles);
      return;
    }
    Resource primary = by.primary();
    Map<Node, Role> places = outcome.of(primary);
    String where = " " + primary.id + (by.explicit() ? " (" + by.id() + ")" : "");
    if (by.score() < 0) {
      List<Node> near =
          places.keySet().stream()
              .filter(other -> Objects.equals(value(by, other), value(by, node)))
              .toList();
      String names = near.stream().map(other -> other.name).collect(Collectors.joining(", "));
      obstacles.add(
          "it must not run with%s, which is on %s%s"
              .formatted(where, near.isEmpty() ? node.name : names, comparison(by, near, node)));
      return;
    }
    if (by.primaryRole() == Role.PROMOTED && places.containsKey(node)) {
      Clone clone = PlacementOutcomes.promotable(primary);
      obstacles.add(
          "it requires"
              + where
              + " to be promoted on "
              + node.name
              + (isByName(by) ? "" : " or on a node with the same '" + by.attribute() + "'"));
      if (clone == null) {
        obstacles.add(primary.id + " is not promotable");
      } else {
        obstacles.addAll(new PromotionExplainer(cluster, recording, outcome).whyNot(clone, node));
      }
      return;
    }
    obstacles.add(
        "it is colocated with"
            + where
            + ", which is "
            + PlacementText.text(primary, places)
            + comparison(by, places.keySet(), node));
    collect(primary, node, visited, obstacles);
  }

  /** Returns a clause with the attribute values that a colocation compares; empty for names. */
  private static String comparison(Colocation by, Collection<Node> others, Node node) {
    if (isByName(by) || others.isEmpty()) {
      return "";
    }
    return Stream.concat(others.stream(), Stream.of(node))
        .distinct()
        .map(
            each ->
                (value(by, each) == null ? "not set" : "'" + value(by, each) + "'")
                    + " on "
                    + each.name)
        .collect(
            Collectors.joining(
                " and ",
                "; the constraint compares node attribute '" + by.attribute() + "', which is ",
                ""));
  }

  private static boolean isByName(Colocation by) {
    return by.attribute().equals("#uname");
  }

  private static String value(Colocation by, Node node) {
    return node.attribute(by.attribute());
  }

  /** Returns a "because of" clause naming what lowered the node's score; empty if nothing did. */
  private String describeNegativeContributions(Resource resource, Node node) {
    Set<String> names = new LinkedHashSet<>();
    for (Reason reason : recording.of(resource)) {
      if (reason instanceof Reason.Colocated c && c.node() == node && c.after() < c.before()) {
        names.add(ScoreSources.phrase(ScoreSources.name(c.by())));
      } else if (reason instanceof Reason.Contribution c && c.node() == node && c.score() < 0) {
        List<String> conditions =
            new LocationRuleExplainer(cluster, resource, node).decidingConditions(c.source());
        names.add(
            "'"
                + ScoreSources.name(c.source())
                + "'"
                + (conditions.isEmpty() ? "" : ", where " + String.join(" and ", conditions)));
      }
    }
    return names.isEmpty() ? "" : " because of " + String.join(", ", names);
  }

  /** Adds the constraints that force the resource onto {@code other}. Returns true if any exist. */
  private boolean addForcingConstraints(Resource resource, Node other, Set<String> obstacles) {
    boolean found = false;
    for (Reason.Contribution c : recording.of(resource, Reason.Contribution.class)) {
      if (c.node() == other && c.score() >= Score.INFINITY) {
        obstacles.add(
            "'%s' forces it onto %s%s%s"
                .formatted(
                    ScoreSources.name(c.source()),
                    other.name,
                    new LocationRuleExplainer(cluster, resource, other).because(c.source()),
                    ScoreSources.hint(c.source())));
        found = true;
      }
    }
    return found;
  }

  private void addShortfall(Resource resource, Node node, Set<String> obstacles) {
    int score = resource.placement.allowed().score(node);
    if (score < 0) {
      obstacles.add(
          "its score on this node is %s%s, but must be at least 0"
              .formatted(Score.text(score), describeNegativeContributions(resource, node)));
      return;
    }
    if (!ConditionExplainer.nodeObstacle(node).isEmpty() || !resource.isManaged()) {
      return;
    }
    for (Node other : PlacementText.assigned(resource)) {
      int lead = resource.placement.allowed().scoreOrBanned(other) - score;
      if (other != node && lead >= 0 && !addForcingConstraints(resource, other, obstacles)) {
        obstacles.add(
            other.name + (lead == 0 ? " has the same score" : " scores " + lead + " higher"));
        obstacles.addAll(new LocationRuleExplainer(cluster, resource, node).unmatchedRules());
      }
    }
  }
}
