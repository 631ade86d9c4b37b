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
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds what would have to change for a resource to run on a node where it will not run. */
record ObstacleFinder(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {

  /** Returns the obstacles with their remedies, strongest first; never empty. */
  List<String> of(Resource resource, Node node) {
    Set<String> obstacles = new LinkedHashSet<>();
    collect(resource, node, new HashSet<>(), obstacles);
    if (obstacles.isEmpty()) {
      obstacles.add(
          "another node has the same score: add a location constraint that prefers " + node.name);
    }
    return List.copyOf(obstacles);
  }

  private void collect(Resource resource, Node node, Set<Resource> visited, Set<String> obstacles) {
    String obstacle = ConditionExplainer.nodeObstacle(node);
    if (!obstacle.isEmpty()) {
      obstacles.add(node.name + " is " + obstacle + ": " + nodeRemedy(node));
    }
    Resource part = part(resource, node);
    if (part == null) {
      String number = resource instanceof Bundle ? "replicas" : "clone-max";
      if (obstacle.isEmpty()) {
        obstacles.add(
            "all instances run on other nodes: increase " + number + " of " + resource.id);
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
        addBlockingReasons(start, obstacles);
        part.plan.actionsCreatedFor(Task.STOP).forEach(stop -> addBlockingReasons(stop, obstacles));
        if (obstacles.isEmpty() && start.reason() != null) {
          obstacles.add("its start is blocked: " + start.reason());
        }
      }
    }
  }

  private String nodeRemedy(Node node) {
    if (node.unclean() && outcome.fences(node)) {
      return "it is being fenced";
    }
    if (node.connection() != null && !node.online()) {
      // A remote node comes online when its connection resource starts.
      String id = node.connection().id;
      return ConditionExplainer.obstacles(cluster, node.connection()).stream()
          .findFirst()
          .map(condition -> condition.sentence(id))
          .orElse("it comes online when its connection resource " + id + " starts");
    }
    return ConditionExplainer.nodeRemedy(node);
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
  private void addBlockingReasons(Action action, Set<String> obstacles) {
    for (String wait : new DependencyExplainer(cluster, outcome).blockingCauses(action)) {
      if (obstacles.stream().noneMatch(wait::endsWith)) {
        obstacles.add(wait);
      }
    }
  }

  private void addScores(
      Resource resource, Node node, Set<Resource> visited, Set<String> obstacles) {
    if (resource.placement.allowed() == null || !resource.placement.allowed().contains(node)) {
      String hint = cluster.options().symmetric ? "" : " (symmetric-cluster is false)";
      obstacles.add(
          "no constraint allows %s to run on %s: add a location constraint%s"
              .formatted(resource.id, node.name, hint));
      return;
    }
    if (resource.placement.allowed().score(node) > -Score.INFINITY) {
      addShortfall(resource, node, obstacles);
      return;
    }
    for (Reason reason : recording.of(resource)) {
      if (reason instanceof Reason.Colocated c && c.node() == node && c.vetoes()) {
        addColocation(c, node, visited, obstacles);
      } else if (reason instanceof Reason.Contribution c && c.node() == node) {
        addBan(resource, node, c.score(), c.source(), obstacles);
      } else if (reason instanceof Reason.Replacement r && r.node() == node) {
        addBan(resource, node, r.score(), r.source(), obstacles);
      }
    }
  }

  private void addBan(
      Resource resource, Node node, int score, String source, Set<String> obstacles) {
    // Skip bans that come from target-role or from another obstacle; those are reported separately.
    if (score <= -Score.INFINITY
        && !source.equals("target-role")
        && !ScoreSources.isConsequence(source)) {
      obstacles.add(new BanExplainer(cluster).sentence(resource, node, source));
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
          "its dependent resource %s (constraint %s) cannot run on %s"
              .formatted(by.dependent().id, by.id(), node.name));
      collect(by.dependent(), node, visited, obstacles);
      return;
    }
    Resource primary = by.primary();
    Map<Node, Role> places = outcome.of(primary);
    String where = " " + primary.id + (by.explicit() ? " (" + by.id() + ")" : "");
    if (by.score() < 0) {
      obstacles.add(
          "it must not run with" + where + ", which is on " + node.name + ": move that resource");
      return;
    }
    if (by.primaryRole() == Role.PROMOTED && places.containsKey(node)) {
      Clone clone = PlacementOutcomes.promotable(primary);
      obstacles.add("it requires" + where + " to be promoted on " + node.name);
      if (clone == null) {
        String setting =
            primary instanceof Bundle ? "promoted-max of its container" : "promotable=true";
        obstacles.add(primary.id + " is not promotable: set " + setting);
      } else {
        obstacles.addAll(new PromotionExplainer(cluster, recording, outcome).whyNot(clone, node));
      }
      return;
    }
    obstacles.add(
        "it is colocated with" + where + ", which is " + PlacementText.text(primary, places));
    collect(primary, node, visited, obstacles);
  }

  /** Returns a "because of" clause naming what lowered the node's score; empty if nothing did. */
  private String describeNegativeContributions(Resource resource, Node node) {
    Set<String> names = new LinkedHashSet<>();
    for (Reason reason : recording.of(resource)) {
      if (reason instanceof Reason.Colocated c && c.node() == node && c.after() < c.before()) {
        names.add("'" + c.by().id() + "'");
      } else if (reason instanceof Reason.Contribution c && c.node() == node && c.score() < 0) {
        names.add("'" + ScoreSources.name(c.source()) + "'");
      }
    }
    return names.isEmpty() ? "" : " because of " + String.join(", ", names);
  }

  /** Adds the constraints that force the resource onto {@code other}. Returns true if any exist. */
  private boolean addForcingConstraints(Resource resource, Node other, Set<String> obstacles) {
    boolean found = false;
    for (Reason.Contribution c : recording.of(resource, Reason.Contribution.class)) {
      if (c.node() == other && c.score() >= Score.INFINITY) {
        String remedy = new BanExplainer(cluster).remedy(resource, c.source());
        obstacles.add(
            "'" + ScoreSources.name(c.source()) + "' forces it onto " + other.name + ": " + remedy);
        found = true;
      }
    }
    return found;
  }

  private void addShortfall(Resource resource, Node node, Set<String> obstacles) {
    int score = resource.placement.allowed().score(node);
    if (score < 0) {
      obstacles.add(
          "its score on this node is %s%s, but must be at least 0: increase its preference by %s"
              .formatted(Score.text(score), describeNegativeContributions(resource, node), -score));
      return;
    }
    if (!ConditionExplainer.nodeObstacle(node).isEmpty() || !resource.isManaged()) {
      return;
    }
    for (Node other : PlacementText.assigned(resource)) {
      int lead = resource.placement.allowed().scoreOrBanned(other) - score;
      if (other != node && lead >= 0 && !addForcingConstraints(resource, other, obstacles)) {
        String text =
            lead == 0
                ? "%1$s has the same score: increase the preference for %2$s"
                : "%1$s scores %3$s higher: increase the preference for %2$s by more than that";
        obstacles.add(
            text.formatted(other.name, node.name, lead) + ", or move the resource manually");
      }
    }
  }
}
