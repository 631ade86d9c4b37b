package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.FailedMigration;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Observation.Departure;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.status.LastKnownLocations;
import io.rulemaker.scheduler.summary.TransitionSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Selects the factors that make up the {@link Cause} of an action, a placement or an outage. */
final class CauseFinder {
  private final Cluster cluster;
  private final PlacementReasons recording;
  private final TransitionOutcome outcome;
  private final RootCauseFinder obstacles;
  private final PromotionExplainer promotions;
  private final ResponsibleRules rules;
  private final LastKnownLocations history;
  private final OverrideFinder overrides;

  CauseFinder(Cluster cluster, PlacementReasons recording, TransitionOutcome outcome) {
    this.cluster = cluster;
    this.recording = recording;
    this.outcome = outcome;
    this.obstacles = new RootCauseFinder(cluster, recording, outcome);
    this.promotions = new PromotionRootCauses(cluster, recording, outcome);
    this.rules = new ResponsibleRules(cluster, outcome);
    this.history = new LastKnownLocations(cluster);
    this.overrides = new OverrideFinder(cluster, outcome);
  }

  Cause of(TransitionSummary.Fencing fencing) {
    List<Factor> origin = rules.of(fencing.node());
    origin.add(
        0,
        Factor.of(Type.NODE_STATE, "", fencing.reason())
            .with(List.of(fencing.node().name), List.of()));
    return Cause.of(fencing.node().name, "Fence (" + fencing.action() + ")", origin, List.of());
  }

  Cause of(TransitionSummary.Row row) {
    Primitive resource = row.resource();
    Node from = row.from() == null ? lastNode(resource) : row.from();
    Node to = resource.placement.assigned();
    boolean inPlace = row.from() == to && runs(resource);
    List<Factor> origin = new ArrayList<>();
    List<Factor> target = new ArrayList<>();
    if (!runs(resource)) {
      origin.addAll(whyStopped(resource, from));
    } else if (!inPlace) {
      if (from != null && from != to) {
        obstacles
            .of(resource, from)
            .forEach(each -> (each.impact() == Impact.RANKS ? target : origin).add(each));
      }
      if (target.isEmpty()) {
        target.addAll(whyChosen(resource, from));
      } else if (target.stream().allMatch(each -> each.score() < 0)) {
        // A penalty on the old node does not select among the others.
        whyChosen(resource, from).stream()
            .filter(each -> each.impact() != Impact.OTHER && each.impact() != Impact.BLOCKS)
            .forEach(target::add);
      }
    }
    if (resource.hasFailed()
        && from != null
        && from.online()
        && origin.stream().noneMatch(each -> each.type() == Type.FAILURE)) {
      origin.add(0, failure(resource, from));
      origin.addAll(inPlace ? rules.reactions(resource, "restart.*|demote") : List.of());
    }
    boolean wasPromoted = inPlace && row.role() == Role.PROMOTED;
    if (row.nextRole() == Role.PROMOTED && !wasPromoted && runs(resource)) {
      origin.addAll(whyPrimaryLeft(resource));
      target.addAll(
          promotions.whyPromoted(resource.parent instanceof Group ? resource.parent : resource));
    } else if (wasPromoted
        && row.nextRole() != Role.PROMOTED
        && resource.enclosingClone() != null) {
      origin.addAll(promotions.whyNot(resource.enclosingClone(), to));
      origin.addAll(rules.ofConditions(resource));
    }
    if ((origin.isEmpty() && target.isEmpty())
        || row.kind().equals("Restart")
        || (row.blocked() && runs(resource))) {
      origin.addAll(whyTriggered(row));
    }
    return cause(
        resource,
        resource.id,
        row.kind() + " ( " + row.details() + (row.blocked() ? " ) blocked" : " )"),
        origin,
        target);
  }

  private Factor failure(Resource resource, Node current) {
    // After a failed migration, either of its nodes may count as the current one.
    FailedMigration migration = resource.seen.failedMigration();
    Node node = migration == null ? current : migration.failedOn();
    var bans = new BanExplainer(cluster);
    Departure departure = resource.seen.unfinishedDeparture();
    if (migration == null && departure != null && bans.lastFailure(resource, node).isEmpty()) {
      node = departure.source();
      if (bans.lastFailure(resource, node).isEmpty()) {
        String route = "from " + node.name + " to " + departure.target();
        return Factor.of(
            Type.FAILURE, resource.id, "its live migration " + route + " was interrupted");
      }
    }
    return Factor.of(
        Type.FAILURE, resource.id, "failed on " + node.name + bans.lastFailure(resource, node));
  }

  /** Returns the cause of the placement of a resource, regardless of its actions. */
  Cause ofPlacement(Resource resource) {
    if (!runs(resource)) {
      return cause(
          resource,
          resource.id,
          Cause.DOWN,
          whyStopped(resource, lastNode(resource.primitives().get(0))),
          List.of());
    }
    return cause(resource, resource.id, "Stay", List.of(), whyChosen(resource, null));
  }

  /** Returns why the promoted role of a running clone is on its nodes, or on none. */
  Cause ofPromotedRole(String subject, Clone clone) {
    List<Factor> target =
        clone.instances.stream()
            .filter(instance -> outcome.of(instance).containsValue(Role.PROMOTED))
            .flatMap(instance -> promotions.whyPromoted(instance).stream())
            .toList();
    Primitive instance = clone.primitives().get(0);
    return target.isEmpty()
        ? cause(instance, subject, Cause.DOWN, obstacles.whyPromotedNowhere(clone), List.of())
        : cause(instance, subject, "Promote", List.of(), target);
  }

  /** Returns why no instance of a service runs, or is promoted; empty if one does. */
  Optional<Cause> ofOutage(String service, List<Resource> instances, boolean promoted) {
    if (instances.isEmpty() || instances.stream().anyMatch(this::runs) != promoted) {
      return Optional.empty();
    }
    List<Resource> failed = instances.stream().filter(this::staysFailed).toList();
    Primitive first = (failed.isEmpty() ? instances : failed).get(0).primitives().get(0);
    List<Factor> origin = new ArrayList<>();
    if (!promoted) {
      origin.addAll(whyStopped(first, lastNode(first)));
    } else if (instances.stream()
        .noneMatch(
            each ->
                each.nextRole() == Role.PROMOTED
                    && !staysFailed(each)
                    && outcome.of(each).get(each.placement.assigned()) == Role.PROMOTED)) {
      origin.addAll(failed.isEmpty() ? whyPrimaryLeft(first) : whyStopped(first, lastNode(first)));
      origin.addAll(obstacles.whyPromotedNowhere(first));
      overrides.addTo(origin, first, Role.PROMOTED);
    }
    return origin.isEmpty()
        ? Optional.empty()
        : Optional.of(cause(first, service, Cause.DOWN, origin, List.of()));
  }

  private static Cause cause(
      Resource resource, String subject, String what, List<Factor> origin, List<Factor> target) {
    return Cause.of(
        subject, what, Clauses.about(resource, origin), Clauses.about(resource, target));
  }

  /** Returns whether a resource runs on a reachable node after the transition. */
  private boolean runs(Resource resource) {
    return !staysFailed(resource)
        && outcome.of(resource).keySet().stream()
            .anyMatch(node -> node.online() && PlacementText.assigned(resource).contains(node));
  }

  /** Returns whether a resource has failed, and the transition neither stops nor recovers it. */
  private boolean staysFailed(Resource resource) {
    return resource instanceof Primitive
        && resource.hasFailed()
        && outcome.of(resource).keySet().stream().anyMatch(Node::online)
        && Stream.of(Task.START, Task.DEMOTE)
            .allMatch(task -> outcome.executed(resource, task).findAny().isEmpty());
  }

  /** Returns the node on which a resource runs or last ran; null if it is unknown. */
  private Node lastNode(Primitive resource) {
    if (resource.seen.active() || !resource.isUnique()) {
      return resource.currentNode();
    }
    LastKnownLocations.StateChange start = history.lastStart(resource);
    return start == null ? null : start.node();
  }

  private List<Factor> whyPrimaryLeft(Primitive resource) {
    LastKnownLocations.StateChange last = history.lastPromotion(resource);
    Clone clone = resource.enclosingClone();
    if (last == null || clone == null) {
      return List.of();
    }
    return outcome.of(clone).containsKey(last.node())
        ? obstacles.of(last.node())
        : obstacles.of(clone, last.node());
  }

  private List<Factor> whyStopped(Resource resource, Node from) {
    List<Factor> factors = new ArrayList<>(whyNotStarted(resource, from));
    if (from != null && staysFailed(resource)) {
      factors.add(0, failure(resource, from));
    }
    overrides.addTo(factors, resource, Role.STARTED);
    return factors;
  }

  private List<Factor> whyNotStarted(Resource resource, Node from) {
    if (!ConditionExplainer.obstacles(cluster, resource).isEmpty()) {
      List<Factor> conditions = obstacles.conditions(resource);
      if (resource.isManaged() && resource.placement.assigned() != null) {
        conditions.add(Factor.of(Type.CONDITION, resource.id, "the start is blocked"));
      }
      return conditions;
    }
    List<Factor> factors = new ArrayList<>(from == null ? List.of() : obstacles.of(resource, from));
    Node assigned = resource.placement.initiallyAssigned();
    Clone clone = resource.enclosingClone();
    if (assigned != null || from == null || clone == null || !runs(clone)) {
      factors.addAll(obstacles.everywhere(resource));
    }
    factors.removeIf(each -> each.type() == Type.TIE);
    if (factors.isEmpty()) {
      cluster.nodes.stream()
          .filter(node -> node.unclean() && !outcome.fences(node))
          .forEach(node -> factors.addAll(obstacles.of(node)));
    }
    return factors.isEmpty()
        ? List.of(Factor.of(Type.CONDITION, resource.id, "its start is blocked"))
        : factors;
  }

  /**
   * Returns why the chosen node beat the next best one, and the rules that decided against any
   * other node than {@code left}.
   */
  private List<Factor> whyChosen(Resource resource, Node left) {
    Reason.Choice choice = recording.last(resource, Reason.Choice.class);
    if (choice == null || choice.node() == null) {
      return List.of(
          Factor.of(
              Type.CONDITION, resource.id, "its members or instances are placed individually"));
    }
    if (!resource.isManaged()) {
      return obstacles.conditions(resource);
    }
    Clone clone = resource.enclosingClone();
    Set<Node> taken = PlacementText.assigned(clone == null ? resource : clone);
    List<Node> rivals =
        cluster.nodes.stream()
            .filter(node -> node != left && !taken.contains(node) && !node.isBundleNode())
            .sorted(
                Comparator.comparing((Node node) -> !node.available())
                    .thenComparing(node -> node != choice.runnerUp()))
            .toList();
    if (rivals.isEmpty()) {
      String text = clone == null ? "%s is the only eligible node" : "%s needs an instance";
      return List.of(Factor.of(Type.CONDITION, resource.id, text.formatted(choice.node().name)));
    }
    List<Factor> factors = new ArrayList<>(obstacles.of(resource, rivals.get(0)));
    if (!resource.placement.allowed().contains(rivals.get(0))) {
      factors.addAll(0, whyAllowed(resource, choice.node()));
      rivals.stream()
          .filter(Node::available)
          .forEach(node -> factors.addAll(obstacles.of(resource, node)));
    }
    if (cluster.policies.user().isPresent()) {
      rivals.stream()
          .skip(1)
          .flatMap(node -> obstacles.of(resource, node).stream())
          .filter(each -> each.type() == Type.RULE)
          .filter(
              each ->
                  each.impact() == Impact.RANKS
                      ? factors.stream().noneMatch(known -> known.name().equals(each.name()))
                      : wouldCompete(each, choice.node()))
          .forEach(factors::add);
    }
    return factors;
  }

  /** Returns the constraints and rules that allow a resource on a node of an opt-in cluster. */
  private List<Factor> whyAllowed(Resource resource, Node node) {
    FiredRules fired = new FiredRules(cluster);
    return recording.of(resource, Reason.Contribution.class).stream()
        .filter(
            each ->
                each.node() == node
                    && (fired.isRule(each.source()) || fired.isConstraint(each.source())))
        .flatMap(
            each ->
                fired
                    .factors(
                        resource,
                        node,
                        each.source(),
                        each.score(),
                        source -> "is allowed on %s by %s".formatted(node.name, fired.cite(source)))
                    .stream())
        .map(each -> Clauses.withValues(each).withImpact(Impact.RANKS))
        .toList();
  }

  /** Returns whether a banned node would otherwise score at least as high as the chosen one. */
  private boolean wouldCompete(Factor ban, Node chosen) {
    Resource owner = cluster.resource(ban.resource());
    ToLongFunction<Node> score =
        node ->
            recording.scores(owner, node).stream()
                .filter(each -> each.score() > -Score.INFINITY)
                .mapToLong(Reason.ScoreChange::score)
                .sum();
    return ban.nodes().stream()
        .map(cluster.nodes::named)
        .anyMatch(node -> score.applyAsLong(node) >= score.applyAsLong(chosen));
  }

  /** Returns why a resource is restarted, reloaded or blocked regardless of its placement. */
  private List<Factor> whyTriggered(TransitionSummary.Row row) {
    Resource resource = row.resource();
    List<Factor> factors = rules.ofOrderings(resource);
    factors.add(
        0,
        Factor.of(
            Type.CONDITION, resource.id, row.why().isEmpty() ? "it must restart" : row.why()));
    new RestartExplainer(outcome)
        .describeAvoidableRestarts(resource)
        .forEach(text -> factors.add(Factor.of(Type.CONDITION, resource.id, text)));
    return factors;
  }
}
