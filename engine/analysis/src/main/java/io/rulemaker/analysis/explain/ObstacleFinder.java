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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds what would have to change for a resource to run on a node where it will not run. */
final class ObstacleFinder {
  private final Cluster cluster;
  private final PlacementReasons recording;
  private final TransitionOutcome outcome;
  private final DependencyExplainer waits;
  private final PromotionExplainer promotions;
  private final BanExplainer bans;

  ObstacleFinder(
      Cluster cluster,
      PlacementReasons recording,
      TransitionOutcome outcome,
      DependencyExplainer waits,
      PromotionExplainer promotions) {
    this.cluster = cluster;
    this.recording = recording;
    this.outcome = outcome;
    this.waits = waits;
    this.promotions = promotions;
    this.bans = new BanExplainer(cluster);
  }

  /** Returns the obstacles with their remedies, strongest first; never empty. */
  List<String> of(Resource resource, Node node) {
    Set<String> list = new LinkedHashSet<>();
    collect(resource, node, new HashSet<>(), list);
    if (list.isEmpty()) {
      list.add(
          "another node has the same score: add a location constraint that prefers " + node.name);
    }
    return List.copyOf(list);
  }

  private void collect(Resource resource, Node node, Set<Resource> met, Set<String> list) {
    String obstacle = ConditionExplainer.nodeObstacle(node);
    if (!obstacle.isEmpty()) {
      list.add(node.name + " is " + obstacle + ": " + nodeRemedy(node));
    }
    Resource part = part(resource, node);
    if (part == null) {
      String number = resource instanceof Bundle ? "replicas" : "clone-max";
      if (obstacle.isEmpty()) {
        list.add("all instances run on other nodes: increase " + number + " of " + resource.id);
      }
      return;
    }
    if (!met.add(part)) {
      return;
    }
    for (Condition condition : ConditionExplainer.of(cluster, part)) {
      if (condition.isObstacle()) {
        list.add(condition.sentence(part.id));
      }
    }
    if (part.placement.assigned() != node && part.placement.unassignedFrom() != node) {
      addScores(part, node, met, list);
    }
    if (outcome.of(part).isEmpty() || part.placement.assigned() == node) {
      // The start is blocked regardless of the node.
      for (Action start : part.plan.actionsCreatedFor(Task.START)) {
        addBlockingReasons(start, list);
        part.plan.actionsCreatedFor(Task.STOP).forEach(stop -> addBlockingReasons(stop, list));
        if (list.isEmpty() && start.reason() != null) {
          list.add("its start is blocked: " + start.reason());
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
      for (Condition condition : ConditionExplainer.of(cluster, node.connection())) {
        if (condition.isObstacle()) {
          return condition.sentence(node.connection().id);
        }
      }
      return "it comes online when its connection resource " + node.connection().id + " starts";
    }
    return ConditionExplainer.nodeRemedy(node);
  }

  /**
   * Returns the primitive that determines whether a resource runs on a node: the first group member
   * that does not run there, or an unplaced clone instance. Returns null if all instances run
   * elsewhere.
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
            .min((a, b) -> Boolean.compare(!isFor(a, node), !isFor(b, node)))
            .map(instance -> part(instance, node))
            .orElse(null);
  }

  /** Adds the reasons an action is blocked, except those already covered by other obstacles. */
  private void addBlockingReasons(Action action, Set<String> list) {
    for (String wait : waits.blockingCauses(action)) {
      if (list.stream().noneMatch(wait::endsWith)) {
        list.add(wait);
      }
    }
  }

  private static boolean isFor(Resource instance, Node node) {
    return PlacementText.assigned(instance).contains(node);
  }

  private void addScores(Resource resource, Node node, Set<Resource> met, Set<String> list) {
    if (resource.placement.allowed() == null || !resource.placement.allowed().contains(node)) {
      list.add(
          "no constraint allows "
              + resource.id
              + " to run on "
              + node.name
              + ": add a location constraint"
              + (cluster.options().symmetric ? "" : " (symmetric-cluster is false)"));
      return;
    }
    if (resource.placement.allowed().score(node) > -Score.INFINITY) {
      addShortfall(resource, node, list);
      return;
    }
    for (Reason reason : recording.of(resource)) {
      if (reason instanceof Reason.Colocated c && c.node() == node && c.vetoes()) {
        addColocation(c, node, met, list);
      } else if (reason instanceof Reason.Contribution c && c.node() == node) {
        addBan(resource, node, c.score(), c.source(), list);
      } else if (reason instanceof Reason.Replacement r && r.node() == node) {
        addBan(resource, node, r.score(), r.source(), list);
      }
    }
  }

  private void addBan(Resource resource, Node node, int score, String source, Set<String> list) {
    // A request to stop is reported as a condition.
    if (score <= -Score.INFINITY
        && !source.equals("target-role")
        && !ScoreSources.isConsequence(source)) {
      list.add(bans.sentence(resource, node, source));
    }
  }

  /**
   * Adds the obstacles caused by a colocation, including those that keep the other resource off the
   * node.
   */
  private void addColocation(
      Reason.Colocated reason, Node node, Set<Resource> met, Set<String> list) {
    Colocation by = reason.by();
    if (reason.wish()) {
      String what =
          "its dependent resource "
              + by.dependent().id
              + " (constraint "
              + by.id()
              + ") cannot run";
      list.add(what + " on " + node.name);
      collect(by.dependent(), node, met, list);
      return;
    }
    Resource primary = by.primary();
    Map<Node, Role> places = outcome.of(primary);
    String where = " " + primary.id + (by.explicit() ? " (" + by.id() + ")" : "");
    if (by.score() < 0) {
      list.add(
          "it must not run with" + where + ", which is on " + node.name + ": move that resource");
      return;
    }
    if (by.primaryRole() == Role.PROMOTED && places.containsKey(node)) {
      Clone clone = PlacementOutcomes.promotable(primary);
      list.add("it requires" + where + " to be promoted on " + node.name);
      list.addAll(
          clone == null
              ? List.of(
                  primary.id
                      + " is not promotable: set "
                      + (primary instanceof Bundle
                          ? "promoted-max of its container"
                          : "promotable=true"))
              : promotions.whyNot(clone, node));
      return;
    }
    list.add("it is colocated with" + where + ", which is " + PlacementText.text(primary, places));
    collect(primary, node, met, list);
  }

  /** Adds the contributions that lowered the node's score. */
  private String addNegativeContributions(Resource resource, Node node) {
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

  /** Adds constraints that force a resource to another node; returns false if there are none. */
  private boolean addForcingConstraints(Resource resource, Node other, Set<String> list) {
    boolean found = false;
    for (Reason reason : recording.of(resource)) {
      if (reason instanceof Reason.Contribution c
          && c.node() == other
          && c.score() >= Score.INFINITY) {
        list.add(
            "'"
                + ScoreSources.name(c.source())
                + "' forces it onto "
                + other.name
                + ": "
                + bans.remedy(resource, c.source()));
        found = true;
      }
    }
    return found;
  }

  private void addShortfall(Resource resource, Node node, Set<String> list) {
    int score = resource.placement.allowed().score(node);
    if (score < 0) {
      list.add(
          "its score on this node is "
              + Score.text(score)
              + addNegativeContributions(resource, node)
              + ", but must be at least 0: increase its preference by "
              + -score);
      return;
    }
    if (!ConditionExplainer.nodeObstacle(node).isEmpty() || !resource.isManaged()) {
      return;
    }
    for (Node other : PlacementText.assigned(resource)) {
      int lead = resource.placement.allowed().scoreOrBanned(other) - score;
      if (other != node && lead >= 0 && !addForcingConstraints(resource, other, list)) {
        list.add(
            other.name
                + (lead == 0 ? " has the same score" : " scores " + lead + " higher")
                + ": increase the preference for "
                + node.name
                + (lead == 0 ? "" : " by more than that")
                + ", or move the resource manually");
      }
    }
  }
}
