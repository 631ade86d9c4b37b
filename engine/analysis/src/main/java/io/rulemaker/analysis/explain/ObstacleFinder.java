package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Bundle;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.PlacementRecorder.Criterion;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.ColocationLists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds why a resource will not run on a node, following its dependencies to the root cause. */
final class ObstacleFinder {

  private final Cluster cluster;
  private final PlacementReasons recording;
  private final TransitionOutcome outcome;
  private final ResponsibleRules rules;
  private final FiredRules fired;
  private final PromotionExplainer promotions;

  /** Whether to report only root causes, without the steps that lead to them. */
  private final boolean rootsOnly;

  /** The results of {@link #whyPlacedNowhere}, which would otherwise take exponential time. */
  private final Map<Resource, List<Factor>> unplaced = new HashMap<>();

  ObstacleFinder(
      Cluster cluster, PlacementReasons recording, TransitionOutcome outcome, boolean rootsOnly) {
    this.cluster = cluster;
    this.recording = recording;
    this.outcome = outcome;
    this.rootsOnly = rootsOnly;
    this.fired = new FiredRules(cluster);
    this.rules = new ResponsibleRules(cluster, outcome);
    this.promotions = new PromotionExplainer(cluster, recording, outcome, rootsOnly);
  }

  /** Returns the obstacles, strongest first; never empty. */
  List<Factor> of(Resource resource, Node node) {
    Set<Factor> obstacles = new LinkedHashSet<>();
    collect(resource, node, new HashSet<>(), obstacles);
    if (obstacles.isEmpty()) {
      obstacles.add(Factor.of(Type.TIE, resource.id, "another node has the same score"));
    }
    return List.copyOf(obstacles);
  }

  private static Factor condition(Resource resource, Node node, String text) {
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

  private void collect(Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    boolean usable = ConditionExplainer.nodeObstacle(node).isEmpty();
    obstacles.addAll(of(node));
    if (rootsOnly && !usable) {
      return;
    }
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
      addScores(part, node, visited, obstacles);
      if (rootsOnly) {
        return;
      }
    }
    if (outcome.of(part).isEmpty() || part.placement.assigned() == node) {
      // Scores alone do not explain the outcome, so check whether the start is blocked.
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
      if (obstacles.stream().noneMatch(known -> known.text().equals(wait.cause().text()))) {
        obstacles.add(wait.factor());
      }
    }
  }

  private List<Factor> whyImpossible(Action awaited, Set<Resource> visited) {
    Resource resource = awaited.resource;
    if (PlacementText.assigned(resource).isEmpty()) {
      return visited.contains(resource) ? List.of() : whyPlacedNowhere(resource);
    }
    return awaited.key.contains("_promote") ? whyPromotedNowhere(resource) : List.of();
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

  /** Returns why no node is assigned to a resource, as one sentence for each distinct cause. */
  private List<Factor> whyPlacedNowhere(Resource resource) {
    if (unplaced.putIfAbsent(resource, List.of()) == null) {
      ObstacleFinder roots =
          rootsOnly ? this : new ObstacleFinder(cluster, recording, outcome, true);
      unplaced.put(resource, Clauses.about(null, roots.everywhere(resource)));
    }
    return unplaced.get(resource);
  }

  /** Returns the obstacles on the chosen nodes, or else on all nodes, the available ones first. */
  List<Factor> everywhere(Resource resource) {
    List<Node> chosen =
        resource.primitives().stream()
            .map(each -> each.placement.initiallyAssigned())
            .filter(Objects::nonNull)
            .toList();
    boolean inContainer = resource.top() instanceof Clone && resource.enclosingBundle() != null;
    return cluster.nodes.stream()
        .filter(
            node -> chosen.isEmpty() ? node.isBundleNode() == inContainer : chosen.contains(node))
        .sorted(Comparator.comparing(node -> !node.available()))
        .flatMap(node -> of(resource, node).stream())
        .toList();
  }

  private void addScores(
      Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    if (resource.placement.allowed() == null || !resource.placement.allowed().contains(node)) {
      String hint = cluster.options().symmetric ? "" : " (symmetric-cluster is false)";
      obstacles.add(
          condition(
              resource,
              node,
              rootsOnly
                  ? "no constraint or rule allows it" + hint
                  : "no constraint allows %s to run on %s%s"
                      .formatted(resource.id, node.name, hint)));
      addUnmatchedRules(resource, node, obstacles);
      return;
    }
    if (recording.score(resource, node) > -Score.INFINITY) {
      addShortfall(resource, node, visited, obstacles);
      return;
    }
    for (Reason.ScoreChange change : recording.scores(resource, node)) {
      if (change instanceof Reason.Colocated c && c.vetoes()) {
        Set<Factor> roots = new LinkedHashSet<>();
        boolean circular =
            visited.contains(c.fromDependent() ? c.by().dependent() : c.by().primary());
        String step = followColocation(c, node, visited, roots);
        if (!rootsOnly || (roots.isEmpty() && !circular) || fired.isRule(c.source())) {
          obstacles.addAll(
              fired.factors(
                  resource,
                  node,
                  c.source(),
                  c.score(),
                  source ->
                      source.equals(c.source())
                          ? step
                          : "the same colocation follows from " + source));
        }
        obstacles.addAll(roots);
      }
      addBan(resource, change, obstacles);
    }
    Clone clone = resource.enclosingClone();
    if (rootsOnly && clone != null && obstacles.isEmpty()) {
      obstacles.addAll(ScoreComparison.ofNodes(recording, clone, null, node).deciding(cluster, ""));
    }
  }

  private void addUnmatchedRules(Resource resource, Node node, Set<Factor> obstacles) {
    new LocationRuleExplainer(cluster, resource, node)
        .unmatchedRules()
        .forEach(text -> obstacles.add(condition(resource, node, text)));
  }

  private void addBan(Resource resource, Reason.ScoreChange change, Set<Factor> obstacles) {
    // Skip bans that come from target-role or from another obstacle; those are reported separately.
    if (change instanceof Reason.Contribution
        && change.score() <= -Score.INFINITY
        && !change.source().equals("target-role")
        && !ScoreSources.isConsequence(change.source())
        && !(rootsOnly && repeatsFailure(resource, change))) {
      obstacles.addAll(new BanExplainer(cluster).factors(resource, change.node(), change.source()));
      obstacles.addAll(rules.ofBan(resource, change.node(), change.source()));
    }
  }

  /** Returns whether the fail count bans a node that the failure has already banned by itself. */
  private boolean repeatsFailure(Resource resource, Reason.ScoreChange ban) {
    return ban.source().equals(NodeBan.FAIL_LIMIT)
        && recording.scores(resource, ban.node()).stream()
            .map(Reason.ScoreChange::source)
            .anyMatch(
                other -> !other.equals(ban.source()) && ScoreSources.type(other) == Type.FAILURE);
  }

  /**
   * Describes a colocation that excludes a node, and adds what keeps the other resource off that
   * node.
   */
  private String followColocation(
      Reason.Colocated reason, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    Colocation by = reason.by();
    if (reason.fromDependent()) {
      if (by.score() < 0) {
        return "it must not run with %s (%s), which needs %s"
            .formatted(by.dependent().id, by.id(), node.name);
      }
      collect(by.dependent(), node, visited, obstacles);
      if (rootsOnly && obstacles.isEmpty()) {
        obstacles.addAll(
            ScoreComparison.ofNodes(recording, by.primary().primitives().get(0), null, node)
                .deciding(cluster, ""));
      }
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
      obstacles.addAll(
          clone == null
              ? List.of(condition(primary, node, primary.id + " is not promotable"))
              : promotions.whyNot(clone, node));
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

  /** Adds the scores, or else the tie-breaker, by which a node lost. */
  private void addLead(Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    int score = recording.score(resource, node);
    Node winner = score < 0 ? null : resource.placement.initiallyAssigned();
    if (winner != null && score == recording.score(resource, winner)) {
      obstacles.add(
          Factor.of(
                  Type.TIE,
                  resource.id,
                  "chose " + winner.name + ": " + describeTie(resource, node))
              .withImpact(Impact.RANKS));
      return;
    }
    List<Factor> lead =
        ScoreComparison.ofNodes(recording, resource, winner, node).deciding(cluster, "");
    boolean hasOffset =
        recording.scores(resource, node).stream()
            .anyMatch(each -> ScoreSources.isOffset(each.source()));
    if (winner != null && score > 0 && !hasOffset && !lead.isEmpty()) {
      Factor last = lead.remove(lead.size() - 1);
      lead.add(
          last.withText(
              "%s, so its score %s is higher than %s on %s"
                  .formatted(
                      last.text(),
                      Score.text(recording.score(resource, winner)),
                      score,
                      node.name)));
    }
    obstacles.addAll(lead);
    // An optional colocation passes on the rules that placed its primary.
    for (Reason.Colocated c : recording.of(resource, Reason.Colocated.class)) {
      if (!c.fromDependent()
          && c.node() == winner
          && lead.stream().anyMatch(each -> each.name().equals(c.source()))) {
        Set<Factor> roots = new LinkedHashSet<>();
        collect(c.by().primary(), node, visited, roots);
        roots.stream().filter(each -> each.type() == Type.RULE).forEach(obstacles::add);
      }
    }
  }

  private String describeTie(Resource resource, Node loser) {
    Reason.Choice choice = recording.last(resource, Reason.Choice.class);
    String criterion =
        switch (choice == null
            ? Criterion.SCORE
            : choice.ties().getOrDefault(loser, Criterion.SCORE)) {
          case SPARE_CAPACITY -> ", and has more free capacity";
          case FEWER_RESOURCES -> ", and has fewer resources assigned";
          case CURRENT_NODE -> ", and the resource already runs there";
          case PREFERRED -> ", and was tried first for this instance";
          case NAME -> "; tie broken by node name";
          default -> "";
        };
    boolean leaves = resource.currentNode() == loser && resource.config.stickiness() == 0;
    return "tied with %s at score %s%s%s"
        .formatted(
            loser.name,
            Score.text(recording.score(resource, loser)),
            criterion,
            leaves ? "; no stickiness keeps it on " + loser.name : "");
  }

  private void addShortfall(
      Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    if (rootsOnly) {
      if (resource.isManaged()) {
        addLead(resource, node, visited, obstacles);
      }
      return;
    }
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
}
