package io.rulemaker.analysis.explain;

import io.rulemaker.analysis.explain.ResourceExplanation.Contribution;
import io.rulemaker.analysis.explain.ResourceExplanation.NodeExplanation;
import io.rulemaker.cib.Element;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.Planner;
import io.rulemaker.controller.WaitReasons;
import io.rulemaker.controller.report.Cause;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.rules.BuiltInChange;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.Justification;
import io.rulemaker.rules.PolicySet;
import io.rulemaker.scheduler.ClusterSnapshot;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Holder;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.ResourceNames;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.place.Instances;
import io.rulemaker.scheduler.summary.OutOfService;
import io.rulemaker.scheduler.summary.TransitionSummary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Explains a decision, using the decision itself and its recorded placement reasons. */
public final class Explainer {
  private static final Comparator<NodeExplanation> BEST_NODE_FIRST =
      Comparator.comparing(NodeExplanation::chosen, Comparator.reverseOrder())
          .thenComparing(NodeExplanation::score, Comparator.reverseOrder());

  private final Cluster cluster;
  private final PlacementReasons recording;
  private final Decision decision;
  private final FiredRules rules;
  private Collection<String> fencingTargets = List.of();
  private TransitionOutcome outcome;
  private CauseFinder causes;

  /** Creates an explainer for a decision and the placement reasons recorded while it was made. */
  public Explainer(Decision decision, PlacementReasons recording) {
    this.cluster = decision.cluster();
    this.recording = recording;
    this.decision = decision;
    this.rules = new FiredRules(cluster);
  }

  /** Runs the scheduler on a CIB of the latest schema, and records the reasons for its decision. */
  public static Explainer of(Element cib, PolicySet policies, long nowSeconds) {
    return of(new Planner(policies), new ClusterSnapshot(cib, nowSeconds));
  }

  /** Makes a decision with a planner, and records its reasons. */
  public static Explainer of(Planner planner, ClusterSnapshot snapshot) {
    var planned = planner.decide(snapshot, PlacementReasons::new);
    return new Explainer(planned.decision(), planned.recorder());
  }

  /** Returns an explainer that knows the pending fencings, which a CIB does not record. */
  public Explainer whileFencing(Collection<String> targets) {
    Explainer copy = new Explainer(decision, recording);
    copy.fencingTargets = targets;
    return copy;
  }

  public Decision decision() {
    return decision;
  }

  /** Returns the resource with an ID, or null. A cloned resource stands for its clone or bundle. */
  public Resource find(String id) {
    return ResourceNames.target(cluster, id);
  }

  /** Returns the cause of each action in the transition summary, in the same order. */
  public List<Cause> actionCauses() {
    WaitReasons waits = outcome().waits();
    return Stream.concat(
            decision.summary().fencings().stream()
                .map(each -> causes().of(each).withRemark(waits.ofNode(each.node().name))),
            decision.summary().rows().stream().map(this::actionCause))
        .toList();
  }

  /**
   * Returns a cause for each of the given services that is down after the transition. A promoted
   * role, {@code NAME (promoted)}, is omitted if no instance runs, and so is a service whose state
   * depends on a running operation.
   */
  public List<Cause> outageCauses(Collection<String> services) {
    List<Cause> outages = new ArrayList<>();
    for (String service : services) {
      String id = service.split(" ", 2)[0];
      causes()
          .ofOutage(service, ResourceNames.resolve(cluster, id), !id.equals(service))
          .filter(any -> !outcome().waits().isChanging(id))
          .ifPresent(outages::add);
    }
    return outages;
  }

  private Cause actionCause(TransitionSummary.Row row) {
    Cause cause = causes().of(row);
    if (outcome().waits().isUndecided(cause.subject())) {
      List<Factor> failures =
          cause.origin().stream().filter(each -> each.type() == Type.FAILURE).toList();
      cause = Cause.of(cause.subject(), "Wait", failures, List.of());
    }
    return cause.withRemark(outcome().waits().ofResource(cause.subject()));
  }

  private CauseFinder causes() {
    if (causes == null) {
      causes = new CauseFinder(cluster, recording, outcome());
    }
    return causes;
  }

  /** Returns the member whose scores place a group, or else the resource itself. */
  private static Resource placedBy(Resource resource) {
    return resource instanceof Group group && group.colocated() && !group.members.isEmpty()
        ? group.members.get(0)
        : resource;
  }

  private Cause cause(Resource resource) {
    if (resource.primitives().isEmpty()) {
      return Cause.of(
          resource.id,
          Cause.DOWN,
          List.of(Factor.of(Type.CONDITION, resource.id, "it has no members or instances")),
          List.of());
    }
    Cause placement = causes().ofPlacement(resource);
    return decision.summary().rows().stream()
        .filter(row -> row.resource() == resource)
        .findFirst()
        .map(this::actionCause)
        .map(
            action ->
                action.target().isEmpty()
                    ? Cause.of(resource.id, action.what(), action.origin(), placement.target())
                    : action)
        .orElse(placement);
  }

  /** Explains why a resource runs, or will run, on its nodes. */
  public ResourceExplanation resource(Resource resource) {
    return resource(resource, true);
  }

  private ResourceExplanation resource(Resource resource, boolean asked) {
    Reason.Choice choice = recording.last(resource, Reason.Choice.class);
    List<String> holders = describeHolders(resource);
    Cause cause = cause(placedBy(resource));
    String obstacle = obstacle(resource, choice, asked, cause);
    ResourceExplanation promoted = promotedRole(resource);
    String because = promoted == null ? cause.because() : promoted.decision();
    return new ResourceExplanation(
        resource.id,
        resource.config.agent().toString(),
        !holders.isEmpty() && resource.primitives().stream().noneMatch(each -> each.seen.active())
            ? "in an unknown state"
            : PlacementText.text(resource, PlacementText.now(resource)),
        PlacementText.text(resource, outcome().of(resource)),
        obstacle.isEmpty() ? because : obstacle,
        cause,
        !obstacle.isEmpty(),
        Stream.concat(holders.stream(), notes(resource, asked).stream()).toList(),
        nodes(placedBy(resource)),
        actions().of(resource),
        promoted,
        resource.children().stream().map(child -> resource(child, false)).toList());
  }

  /** Explains the promoted role of a top-level resource; null unless an instance of it runs. */
  private ResourceExplanation promotedRole(Resource resource) {
    Clone clone = resource.parent == null ? PlacementOutcomes.promotable(resource) : null;
    if (clone == null || outcome().of(clone).isEmpty()) {
      return null;
    }
    String subject = resource.id + " (promoted)";
    Cause cause = causes().ofPromotedRole(subject, clone);
    String then = primaries(outcome().of(clone));
    return new ResourceExplanation(
        subject,
        "",
        primaries(PlacementText.now(clone)),
        then,
        (cause.down() ? "no instance is promoted: " : "the promoted role is " + then + ": ")
            + cause.because(),
        cause,
        false,
        List.of(),
        clone.instances.stream()
            .filter(instance -> Instances.onlyAssigned(instance) != null)
            .map(this::promotionScores)
            .sorted(BEST_NODE_FIRST)
            .toList(),
        List.of(),
        null,
        List.of());
  }

  private static String primaries(Map<Node, Role> places) {
    List<String> names =
        places.keySet().stream()
            .filter(node -> places.get(node) == Role.PROMOTED)
            .map(node -> node.name)
            .toList();
    return "on " + (names.isEmpty() ? "no node" : String.join(", ", names));
  }

  private NodeExplanation promotionScores(Resource instance) {
    Node node = Instances.onlyAssigned(instance);
    List<Contribution> scores =
        ScoreComparison.ofPromotion(recording, instance, null).shares().stream()
            .filter(share -> share.winner() != 0 && !ScoreSources.isOffset(share.source()))
            .map(it -> contribution(it.owner(), node, Score.clamp(it.winner()), false, it.source()))
            .toList();
    return new NodeExplanation(
        node.name,
        scores.stream().map(Contribution::score).reduce(0, Score::add),
        outcome().of(instance).containsValue(Role.PROMOTED),
        ConditionExplainer.nodeObstacle(node),
        scores,
        List.of());
  }

  /** Describes the nodes that block a resource in a running cluster, whatever the decision is. */
  private List<String> describeHolders(Resource resource) {
    return Holder.read(cluster.cib, Holder.REPORTED).stream()
        .filter(holder -> resource.primitives().stream().anyMatch(each -> holder.mayHold(each.id)))
        .filter(holder -> holder.resource() != null || resource.role() == Role.STOPPED)
        .map(holder -> "blocked: " + holder.describe())
        .toList();
  }

  /** Explains whether and why an action runs; returns one explanation per action with this key. */
  public List<ActionExplanation> action(String key) {
    return cluster.actions.stream()
        .filter(action -> action.key.equalsIgnoreCase(key))
        .map(actions()::explain)
        .toList();
  }

  /** Explains whether a resource runs on a node after the transition and, if not, why. */
  public Standing on(Resource resource, Node node) {
    return placements().of(resource, node);
  }

  /** Explains the restarts that a configuration change could avoid; empty if there are none. */
  public List<String> describeAvoidableRestarts(Resource resource) {
    return new RestartExplainer(outcome()).describeAvoidableRestarts(resource);
  }

  /**
   * Returns the obstacle that prevents a resource from running on any node. Returns an empty string
   * if the resource will run, or if only its node scores keep it stopped.
   *
   * @param asked true if the user asked about this resource; false for a child of the requested
   *     resource, in which case the remedy is omitted
   */
  private String obstacle(Resource resource, Reason.Choice choice, boolean asked, Cause cause) {
    boolean nowhere = choice == null ? resource.isCollective() : choice.node() == null;
    if (!nowhere || !outcome().of(resource).isEmpty()) {
      return "";
    }
    List<Condition> conditions = ConditionExplainer.obstacles(cluster, resource);
    if (!conditions.isEmpty() && conditions.get(0).ofCluster()) {
      return conditions.get(0).text();
    }
    OutOfService out = OutOfService.of(cluster).orElse(null);
    if (out != null
        && out.stopped().stream().anyMatch(top -> top == resource || top.isAncestorOf(resource))) {
      return out.cause() + (asked ? ": " + out.advice() : "");
    }
    if (!conditions.isEmpty()) {
      return "it is " + conditions.get(0).text();
    }
    return resource.isCollective()
        ? (cause.origin().stream().limit(1).anyMatch(Clauses::omitsSubject) ? "it " : "")
            + cause.because()
        : "";
  }

  /** Returns whether a resource will not be running on its chosen node after the transition. */
  private boolean isBlockedOnChosenNode(Resource resource, Reason.Choice choice) {
    return resource instanceof Primitive
        && choice != null
        && choice.node() != null
        && !outcome().of(resource).containsKey(choice.node());
  }

  private ActionExplainer actions() {
    return new ActionExplainer(cluster, recording, outcome());
  }

  private PlacementOutcomes placements() {
    return new PlacementOutcomes(cluster, recording, outcome());
  }

  private TransitionOutcome outcome() {
    if (outcome == null) {
      outcome = new TransitionOutcome(decision, fencingTargets);
    }
    return outcome;
  }

  /**
   * Returns the obstacles that keep a resource off a node, strongest first; empty if the resource
   * runs or will run there.
   */
  public List<String> obstacles(Resource resource, Node node) {
    Standing standing = on(resource, node);
    return standing.runs() ? List.of() : standing.points();
  }

  /**
   * Returns the notes about a resource: the conditions that affect it and, if it should run but
   * cannot, the obstacles.
   *
   * @param asked true if the user asked about this resource; false for a child of the requested
   *     resource, in which case the parent's notes are not repeated
   */
  private List<String> notes(Resource resource, boolean asked) {
    List<String> notes = new ArrayList<>();
    ConditionExplainer.of(cluster, resource).forEach(condition -> notes.add(condition.text()));
    boolean groupRuns =
        resource.parent instanceof Group && !outcome().of(resource.parent).isEmpty();
    if ((asked || groupRuns) && resource.config.requestedRole() != Role.STOPPED) {
      placements().everywhere(resource, cluster.nodes).stream()
          .filter(point -> notes.stream().noneMatch(point::contains))
          .forEach(notes::add);
    }
    Reason.Choice choice = recording.last(resource, Reason.Choice.class);
    if (asked && isBlockedOnChosenNode(resource, choice)) {
      on(resource, choice.node()).points().stream()
          .filter(point -> notes.stream().noneMatch(point::contains))
          .forEach(notes::add);
    }
    if (asked) {
      outcome().waits().all().stream()
          .filter(
              wait ->
                  resource.primitives().stream().anyMatch(each -> each.id.equals(wait.subject())))
          .forEach(wait -> notes.add(wait.message()));
      notes.addAll(describeAwaitedFencing(resource));
    }
    if (resource instanceof Primitive) {
      notes.addAll(describeAvoidableRestarts(resource));
    }
    if (asked) {
      cluster.policies.changes().forEach(change -> notes.add(describeRuleChange(change)));
    }
    return notes;
  }

  private List<String> describeAwaitedFencing(Resource resource) {
    String note =
        "it starts only after the fencing of %s; 'rulemaker fence history' shows the attempts";
    return cluster.actions.stream()
        .filter(action -> action.is(Task.START) && outcome().has(action))
        .filter(start -> start.resource == resource || resource.isAncestorOf(start.resource))
        .flatMap(new DependencyExplainer(cluster, outcome())::nodesToFenceBefore)
        .map(node -> note.formatted(node.name))
        .distinct()
        .toList();
  }

  /** Describes an operator's change to a built-in rule, and whether it affected the decision. */
  private String describeRuleChange(BuiltInChange change) {
    String name = change.rule().name();
    String kind = change.rule().replacesBuiltIn() ? "built-in rule" : "rule";
    String text = "%s \"%s\" is %s".formatted(kind, name, change);
    if (!change.rule().enabled()) {
      return text;
    }
    boolean fired =
        cluster.changedRules.rules().stream().anyMatch(rule -> rule.rule().equals(name));
    return text + (fired ? " and affected this decision" : " and did not fire");
  }

  /** Returns the contributions to a node's score, oldest first, omitting those with no effect. */
  private List<Contribution> contributions(Resource resource, Node node) {
    return recording.placementScores(resource, node).stream()
        .map(change -> contribution(resource, change))
        .filter(Objects::nonNull)
        .toList();
  }

  private List<Contribution> promotionContributions(Resource resource, Node node) {
    return recording.of(resource, Reason.PromotionContribution.class).stream()
        .filter(each -> each.node() == node && each.score() != 0)
        .map(each -> contribution(resource, node, each.score(), false, each.source()))
        .toList();
  }

  private Contribution contribution(Resource resource, Reason.ScoreChange change) {
    if (change instanceof Reason.Contribution c && (c.set() || c.score() != 0)) {
      return contribution(resource, c.node(), c.score(), c.set(), c.source());
    }
    if (change instanceof Reason.Colocated c && c.before() != c.after()) {
      String text = c.fromDependent() ? describeDependent(c) : "colocation with " + c.other();
      List<String> cited = c.by().rules().stream().map(Derivation::toString).toList();
      String source = ScoreSources.name(c.by());
      return new Contribution(c.score(), false, source, text, cited, rules.isRule(source));
    }
    return null;
  }

  private Contribution contribution(
      Resource resource, Node node, int score, boolean set, String source) {
    Justification rule = rules.findScoreRule(resource, node, source).orElse(null);
    if (rule == null || rules.isRule(source)) {
      List<String> facts = new ArrayList<>(rule == null ? List.of() : rule.facts());
      rules.equivalents(resource, node, source).stream()
          .skip(1)
          .forEach(other -> facts.add(rules.name(other) + " draws the same conclusion"));
      return new Contribution(
          score, set, rules.name(source), rules.meaning(source), facts, rules.isRule(source));
    }
    if (rules.isConstraint(source)) {
      List<String> conditions =
          new LocationRuleExplainer(cluster, resource, node).decidingConditions(source);
      return new Contribution(score, set, source, "location constraint", conditions, false);
    }
    return new Contribution(score, set, rule.file(), rule.rule(), rule.facts(), false);
  }

  /** Describes the score that a dependent passed on, which is no preference if it has an offset. */
  private String describeDependent(Reason.Colocated passedOn) {
    String dependent = "dependent resource " + passedOn.other();
    boolean hasOffset =
        recording.of(passedOn.by().dependent(), Reason.Contribution.class).stream()
            .anyMatch(own -> own.node() == passedOn.node() && ScoreSources.isOffset(own.source()));
    if (hasOffset) {
      return "score of " + dependent + ", including its offset";
    }
    return dependent
        + (passedOn.after() > passedOn.before() ? " prefers this node" : " avoids this node");
  }

  private List<NodeExplanation> nodes(Resource resource) {
    if (resource.placement.allowed() == null) {
      return List.of();
    }
    List<NodeExplanation> list = new ArrayList<>();
    for (Node node : resource.eligibleNodes()) {
      list.add(
          new NodeExplanation(
              node.name,
              recording.score(resource, node),
              PlacementText.assigned(resource).contains(node),
              ConditionExplainer.nodeObstacle(node),
              contributions(resource, node),
              promotionContributions(resource, node)));
    }
    list.sort(BEST_NODE_FIRST);
    return list;
  }
}
