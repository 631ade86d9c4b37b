package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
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
import io.rulemaker.scheduler.place.ColocationLists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds why a resource will not run on a node, by following its dependencies. {@link
 * ObstacleChainFinder} reports every step on the way, and {@link RootCauseFinder} only where it
 * ends.
 */
abstract class ObstacleFinder {

  final Cluster cluster;
  final PlacementReasons recording;
  final TransitionOutcome outcome;
  private final ResponsibleRules rules;
  final FiredRules fired;
  private final PromotionExplainer promotions;

  ObstacleFinder(
      Cluster cluster,
      PlacementReasons recording,
      TransitionOutcome outcome,
      PromotionExplainer promotions) {
    this.cluster = cluster;
    this.recording = recording;
    this.outcome = outcome;

    this.fired = new FiredRules(cluster);
    this.rules = new ResponsibleRules(cluster, outcome);
    this.promotions = promotions;
  }

  /** Adds the obstacles of a primitive that the scheduler did not assign to a node. */
  abstract void addRejection(
      Resource part, Node node, Set<Resource> visited, Set<Factor> obstacles);

  /** Describes a node that nothing allows a resource to run on. */
  abstract String describeNotAllowed(Resource resource, Node node);

  /** Adds why a node lost although it is not banned. */
  abstract void addShortfall(
      Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles);

  /** Adds a colocation that bans a node, and the obstacles of the other resource. */
  abstract void addVeto(
      Resource resource, Reason.Colocated veto, Set<Resource> visited, Set<Factor> obstacles);

  /** Returns why no node is assigned to a resource, as one sentence for each distinct cause. */
  abstract List<Factor> whyPlacedNowhere(Resource resource);

  /** Returns the obstacles, strongest first; never empty. */
  List<Factor> of(Resource resource, Node node) {
    Set<Factor> obstacles = new LinkedHashSet<>();
    collect(resource, node, new HashSet<>(), obstacles);
    if (obstacles.isEmpty()) {
      obstacles.add(Factor.of(Type.TIE, resource.id, "another node has the same score"));
    }
    return List.copyOf(obstacles);
  }

  static Factor condition(Resource resource, Node node, String text) {
    return Factor.of(Type.CONDITION, resource.id, text)
        .with(List.of(node.name), List.of())
        .withImpact(Impact.EXCLUDES);
  }

  /** Returns why a node cannot run resources; empty if it can. */
  List<Factor> of(Node node) {
    List<Factor> factors = new ArrayList<>();
    String state = ConditionExplainer.nodeObstacle(node);
    if (!state.isEmpty()) {
      String text = node.name + " is " + state + describeCause(node);
      factors.add(
          new Factor(
              Type.NODE_STATE,
              Impact.EXCLUDES,
              "",
              List.of(node.name),
              state,
              "",
              0,
              List.of(),
              text));
      factors.addAll(rules.of(node));
    }
    return factors;
  }

  /** Returns the obstacles that apply on every node. */
  List<Factor> conditions(Resource resource) {
    List<Factor> factors = new ArrayList<>();
    ConditionExplainer.obstacles(cluster, resource)
        .forEach(each -> factors.add(each.factor(resource.id)));
    factors.addAll(rules.ofConditions(resource));
    return factors;
  }

  void collect(Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    boolean usable = ConditionExplainer.nodeObstacle(node).isEmpty();
    obstacles.addAll(of(node));

    Resource part = part(resource, node);
    if (part == null) {
      String number = resource instanceof Bundle ? "replicas" : "clone-max";
      if (usable) {
        recording.scores(resource, node).forEach(each -> addBan(resource, each, obstacles));
        obstacles.add(
            condition(
                resource,
                node,
                "all instances that %s of %s allows run on other nodes"
                    .formatted(number, resource.id)));
      }
      return;
    }
    if (!visited.add(part)) {
      return;
    }
    obstacles.addAll(conditions(part));
    if (part.placement.initiallyAssigned() != node) {
      addRejection(part, node, visited, obstacles);
    } else {
      addBlockedStart(part, node, visited, obstacles);
    }
  }

  /** Adds why the start of a primitive is blocked, if its scores do not explain the outcome. */
  void addBlockedStart(Resource part, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    if (outcome.of(part).isEmpty() || part.placement.assigned() == node) {
      for (Action start : part.plan.actionsCreatedFor(Task.START)) {
        addBlockingReasons(start, visited, obstacles);
        part.plan
            .actionsCreatedFor(Task.STOP)
            .forEach(stop -> addBlockingReasons(stop, visited, obstacles));
        for (Colocation by : ColocationLists.dependentColocations(part)) {
          if (obstacles.isEmpty()
              && by.score() >= Score.INFINITY
              && !outcome.of(by.primary()).containsKey(node)) {
            collect(by.primary(), node, visited, obstacles);
          }
        }
        if (obstacles.isEmpty() && start.blocker() != null) {
          addBlockingReasons(start.blocker(), visited, obstacles);
        }
        if (obstacles.isEmpty() && start.reason() != null) {
          obstacles.add(
              Factor.of(Type.CONDITION, part.id, "its start is blocked: " + start.reason()));
        }
      }
    }
  }

  private String describeCause(Node node) {
    if (node.unclean() && outcome.waits().isFencing(node.name)) {
      return ": it is being fenced";
    }
    if (node.unclean() && outcome.fences(node)) {
      return ": it must be fenced";
    }
    if (node.connection() != null && !node.online()) {
      // A remote node comes online when its connection resource starts.
      String id = node.connection().id;
      return ConditionExplainer.obstacles(cluster, node.connection()).stream()
          .findFirst()
          .map(condition -> ": " + condition.factor(id).text())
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
            .min(
                Comparator.comparing(
                    each ->
                        each.primitives().stream()
                            .noneMatch(part -> part.placement.initiallyAssigned() == node)))
            .map(instance -> part(instance, node))
            .orElse(null);
  }

  /** Adds the reasons an action is blocked, except those already covered by other obstacles. */
  private void addBlockingReasons(Action action, Set<Resource> visited, Set<Factor> obstacles) {
    for (DependencyExplainer.Wait wait :
        new DependencyExplainer(cluster, outcome)
            .blockingCauses(action, other -> whyImpossible(other, visited))) {
      if (!obstacles.contains(wait.cause())) {
        obstacles.add(wait.factor());
      }
    }
  }

  private List<Factor> whyImpossible(Action awaited, Set<Resource> visited) {
    Resource resource = awaited.resource;
    if (PlacementText.assigned(resource).isEmpty()) {
      return visited.contains(resource) ? List.of() : whyPlacedNowhere(resource);
    }
    return awaited.key.contains("_promote")
            && !visited.contains(PlacementOutcomes.promotable(resource))
        ? Clauses.about(null, whyPromotedNowhere(resource))
        : List.of();
  }

  /** Returns why none of the running instances of a clone is promoted; empty if one is. */
  List<Factor> whyPromotedNowhere(Resource resource) {
    Clone clone = PlacementOutcomes.promotable(resource);
    return clone == null || outcome.of(clone).containsValue(Role.PROMOTED)
        ? List.of()
        : outcome.of(clone).keySet().stream()
            .flatMap(node -> promotions.whyNot(clone, node).stream())
            .toList();
  }

  void addScores(Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    if (resource.placement.allowed() == null || !resource.placement.allowed().contains(node)) {
      String hint = cluster.options().symmetric ? "" : " (symmetric-cluster is false)";
      obstacles.add(condition(resource, node, describeNotAllowed(resource, node) + hint));
      addUnmatchedRules(resource, node, obstacles);
      return;
    }
    if (recording.score(resource, node) > -Score.INFINITY) {
      addShortfall(resource, node, visited, obstacles);
      return;
    }
    for (Reason.ScoreChange change : recording.scores(resource, node)) {
      if (change instanceof Reason.Colocated c && c.vetoes()) {
        addVeto(resource, c, visited, obstacles);
      }
      addBan(resource, change, obstacles);
    }
  }

  /** Returns the factors of a colocation that bans a node, given its description. */
  List<Factor> vetoFactors(Resource resource, Reason.Colocated veto, String text) {
    return fired.factors(
        resource,
        veto.node(),
        veto.source(),
        veto.score(),
        source ->
            source.equals(veto.source()) ? text : "the same colocation follows from " + source);
  }

  void addUnmatchedRules(Resource resource, Node node, Set<Factor> obstacles) {
    new LocationRuleExplainer(cluster, resource, node)
        .unmatchedRules()
        .forEach(text -> obstacles.add(condition(resource, node, text)));
  }

  void addBan(Resource resource, Reason.ScoreChange change, Set<Factor> obstacles) {
    // Skip bans that come from target-role or from another obstacle; those are reported separately.
    if (change instanceof Reason.Contribution
        && change.score() <= -Score.INFINITY
        && !change.source().equals("target-role")
        && !ScoreSources.isConsequence(change.source())) {
      obstacles.addAll(new BanExplainer(cluster).factors(resource, change.node(), change.source()));
      obstacles.addAll(rules.ofBan(resource, change.node(), change.source()));
    }
  }

  /**
   * Describes a colocation that excludes a node, and adds what keeps the other resource off that
   * node.
   */
  String followColocation(Reason.Colocated reason, Set<Resource> visited, Set<Factor> obstacles) {
    Node node = reason.node();
    Colocation by = reason.by();
    if (reason.fromDependent()) {
      if (by.score() < 0) {
        return "it must not run with %s (%s), which needs %s"
            .formatted(by.dependent().id, by.id(), node.name);
      }
      collect(by.dependent(), node, visited, obstacles);

      return "its dependent resource %s (%s) cannot run on %s"
          .formatted(
              by.dependent().id,
              by.explicit() ? fired.cite(by.id()) : ScoreSources.name(by),
              node.name);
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
      return "it must not run with%s, which is on %s%s"
          .formatted(where, near.isEmpty() ? node.name : names, comparison(by, near, node));
    }
    if (by.primaryRole() == Role.PROMOTED && places.containsKey(node)) {
      Clone clone = PlacementOutcomes.promotable(primary);
      if (clone == null) {
        obstacles.add(condition(primary, node, primary.id + " is not promotable"));
      } else {
        visited.add(clone);
        obstacles.addAll(promotions.whyNot(clone, node));
      }
      return "it requires"
          + where
          + " to be promoted on "
          + node.name
          + (isByName(by) ? "" : " or on a node with the same '" + by.attribute() + "'");
    }
    collect(primary, node, visited, obstacles);
    return "it is colocated with%s, which is %s%s"
        .formatted(
            where, PlacementText.text(primary, places), comparison(by, places.keySet(), node));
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
}
