package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.rules.place.NodeBan;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Colocation;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.PlacementRecorder.Criterion;
import io.rulemaker.scheduler.model.Resource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reports only the root causes that keep a resource off a node, without the steps to them. */
final class RootCauseFinder extends ObstacleFinder {
  /** The results of {@link #whyPlacedNowhere}, which would otherwise take exponential time. */
  private final Map<Resource, List<Factor>> unplaced = new HashMap<>();

  RootCauseFinder(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {
    super(cluster, recording, outcome, new PromotionRootCauses(cluster, recording, outcome));
  }

  @Override
  void collect(Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    if (ConditionExplainer.nodeObstacle(node).isEmpty()) {
      super.collect(resource, node, visited, obstacles);
    } else {
      obstacles.addAll(of(node));
    }
  }

  @Override
  void addRejection(Resource part, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    addScores(part, node, visited, obstacles);
    Clone clone = part.enclosingClone();
    if (clone != null && obstacles.isEmpty() && recording.score(part, node) <= -Score.INFINITY) {
      obstacles.addAll(penalties(clone, node));
    }
  }

  private List<Factor> penalties(Resource resource, Node node) {
    return ScoreComparison.ofNodes(recording, resource, null, node).deciding(cluster, "");
  }

  @Override
  String describeNotAllowed(Resource resource, Node node) {
    return "no constraint or rule allows it";
  }

  /** Omits the colocation itself, unless it is a custom rule or nothing lies behind it. */
  @Override
  void addVeto(
      Resource resource, Reason.Colocated veto, Set<Resource> visited, Set<Factor> obstacles) {
    Colocation by = veto.by();
    boolean circular = visited.contains(veto.fromDependent() ? by.dependent() : by.primary());
    Set<Factor> roots = new LinkedHashSet<>();
    String text = followColocation(veto, visited, roots);
    if (roots.isEmpty() && veto.fromDependent() && by.score() >= 0) {
      roots.addAll(penalties(by.primary().primitives().get(0), veto.node()));
    }
    if ((roots.isEmpty() && !circular) || fired.isRule(veto.source())) {
      obstacles.addAll(vetoFactors(resource, veto, text));
    }
    obstacles.addAll(roots);
  }

  @Override
  void addBan(Resource resource, Reason.ScoreChange change, Set<Factor> obstacles) {
    if (!repeatsFailure(resource, change)) {
      super.addBan(resource, change, obstacles);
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

  @Override
  List<Factor> whyPlacedNowhere(Resource resource) {
    if (unplaced.putIfAbsent(resource, List.of()) == null) {
      unplaced.put(resource, Clauses.about(null, everywhere(resource)));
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

  /** Adds the scores, or else the tie-breaker, by which a node lost. */
  @Override
  void addShortfall(Resource resource, Node node, Set<Resource> visited, Set<Factor> obstacles) {
    if (!resource.isManaged()) {
      return;
    }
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
}
