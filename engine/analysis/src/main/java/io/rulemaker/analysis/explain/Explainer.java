package io.rulemaker.analysis.explain;

import io.rulemaker.analysis.explain.ResourceExplanation.Contribution;
import io.rulemaker.analysis.explain.ResourceExplanation.NodeExplanation;
import io.rulemaker.cib.value.Score;
import io.rulemaker.cib.value.Task;
import io.rulemaker.rules.BuiltInChange;
import io.rulemaker.rules.Derivation;
import io.rulemaker.rules.Justification;
import io.rulemaker.scheduler.Decision;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Group;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.PlacementRecorder.Criterion;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import io.rulemaker.scheduler.summary.OutOfService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains a decision, using the decision itself and its recorded placement reasons. */
public final class Explainer {
  private final Cluster cluster;
  private final PlacementReasons recording;
  private final Decision decision;
  private final FiredRules rules;
  private TransitionOutcome outcome;

  /** Creates an explainer for a decision and the placement reasons recorded while it was made. */
  public Explainer(Decision decision, PlacementReasons recording) {
    this.cluster = decision.cluster();
    this.recording = recording;
    this.decision = decision;
    this.rules = new FiredRules(cluster);
  }

  /** Explains why a resource runs, or will run, on its nodes. */
  public ResourceExplanation resource(Resource resource) {
    return resource(resource, true);
  }

  private ResourceExplanation resource(Resource resource, boolean asked) {
    Reason.Choice choice = choice(resource);
    String obstacle = obstacle(resource, choice, asked);
    return new ResourceExplanation(
        resource.id,
        resource.config.agent().toString(),
        PlacementText.text(resource, PlacementText.now(resource)),
        PlacementText.text(resource, outcome().of(resource)),
        obstacle.isEmpty() ? decided(resource, choice) : obstacle,
        !obstacle.isEmpty(),
        notes(resource, asked),
        nodes(resource),
        actions().of(resource),
        resource.children().stream().map(child -> resource(child, false)).toList());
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
    return standings().of(resource, node);
  }

  /** Explains the restarts that a configuration change could avoid; empty if there are none. */
  public List<String> describeAvoidableRestarts(Resource resource) {
    return new RestartExplainer(outcome()).describeAvoidableRestarts(resource);
  }

  /**
   * Returns the obstacle that prevents a resource from running anywhere; empty if it will run, or
   * if the node comparison is more informative.
   *
   * @param asked true if the explanation was requested for this resource; advice is omitted for its
   *     children
   */
  private String obstacle(Resource resource, Reason.Choice choice, boolean asked) {
    boolean nowhere = choice == null ? resource.isCollective() : choice.node() == null;
    if (!nowhere || !outcome().of(resource).isEmpty()) {
      return "";
    }
    List<Condition> conditions =
        ConditionExplainer.of(cluster, resource).stream().filter(Condition::isObstacle).toList();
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
        ? standings().everywhere(resource, cluster.nodes).stream().findFirst().orElse(unusable())
        : "";
  }

  /** Describes why each node is unavailable; empty if any node is available. */
  private String unusable() {
    return cluster.nodes.stream().anyMatch(Node::available)
        ? ""
        : cluster.nodes.stream()
            .map(node -> node.name + " is " + ConditionExplainer.nodeObstacle(node))
            .collect(Collectors.joining(", "));
  }

  /**
   * Describes what decided the placement, and notes if the resource will not reach the chosen node.
   */
  private String decided(Resource resource, Reason.Choice choice) {
    return ChoiceExplainer.sentence(resource, choice)
        + describeMainContribution(resource, choice)
        + (isBlockedOnChosenNode(resource, choice) ? "; the start is blocked" : "");
  }

  /**
   * Describes the largest contribution to the score difference, if scores decided the placement.
   */
  private String describeMainContribution(Resource resource, Reason.Choice choice) {
    if (choice == null || choice.by() != Criterion.SCORE || !choice.over().available()) {
      return "";
    }
    Stream<Contribution> in =
        contributions(resource, choice.node()).stream().filter(each -> each.score() > 0);
    Stream<Contribution> against =
        contributions(resource, choice.over()).stream().filter(each -> each.score() < 0);
    return Stream.concat(in, against)
        .max(Comparator.comparingInt(each -> Math.abs(each.score())))
        .map(each -> ", mainly because of " + who(each))
        .orElse("");
  }

  private static String who(Contribution contribution) {
    if (contribution.facts().isEmpty()) {
      return "'" + contribution.source() + "'";
    }
    String rule =
        ScoreSources.isRule(contribution.source())
            ? contribution.source()
            : new Derivation(contribution.source(), contribution.text()).toString();
    return rule + " for " + String.join(", ", contribution.facts());
  }

  /** Returns whether a resource will not be running on its chosen node after the transition. */
  private boolean isBlockedOnChosenNode(Resource resource, Reason.Choice choice) {
    return resource instanceof Primitive
        && choice != null
        && choice.node() != null
        && !outcome().of(resource).containsKey(choice.node());
  }

  private ActionExplainer actions() {
    return new ActionExplainer(cluster, outcome());
  }

  private PlacementOutcomes standings() {
    return new PlacementOutcomes(cluster, recording, outcome());
  }

  /** Returns the transition outcome, computing it on first use. */
  private TransitionOutcome outcome() {
    if (outcome == null) {
      outcome = new TransitionOutcome(decision);
    }
    return outcome;
  }

  /**
   * Returns the obstacles that keep a resource off a node, each with its remedy, strongest first;
   * empty if the resource runs or will run there.
   */
  public List<String> obstacles(Resource resource, Node node) {
    Standing standing = on(resource, node);
    return standing.runs() ? List.of() : standing.points();
  }

  /**
   * Returns the conditions of a resource and, if it should run, the obstacles that prevent it from
   * running anywhere.
   *
   * @param asked true if the explanation was requested for this resource; notes that apply to a
   *     whole group are not repeated for its members
   */
  private List<String> notes(Resource resource, boolean asked) {
    List<String> notes = new ArrayList<>();
    ConditionExplainer.of(cluster, resource).forEach(condition -> notes.add(condition.text()));
    boolean alone = resource.parent instanceof Group && !outcome().of(resource.parent).isEmpty();
    if ((asked || alone) && resource.config.requestedRole() != Role.STOPPED) {
      standings().everywhere(resource, cluster.nodes).stream()
          .filter(point -> notes.stream().noneMatch(point::contains))
          .forEach(notes::add);
    }
    Reason.Choice choice = choice(resource);
    if (asked && isBlockedOnChosenNode(resource, choice)) {
      on(resource, choice.node()).points().stream()
          .filter(point -> notes.stream().noneMatch(point::contains))
          .forEach(notes::add);
    }
    if (asked) {
      DependencyExplainer waits = new DependencyExplainer(cluster, outcome());
      cluster.actions.stream()
          .filter(action -> action.is(Task.START) && outcome().has(action))
          .filter(start -> start.resource == resource || resource.isAncestorOf(start.resource))
          .flatMap(waits::nodesToFenceBefore)
          .map(node -> node.name)
          .distinct()
          .map(
              node ->
                  "it starts only after the fencing of "
                      + node
                      + "; 'rulemaker fence history' shows the attempts")
          .forEach(notes::add);
    }
    if (resource instanceof Primitive) {
      notes.addAll(describeAvoidableRestarts(resource));
    }
    if (asked) {
      notes.addAll(changedRules());
    }
    return notes;
  }

  /**
   * Describes the built-in rules that operators changed, and whether they affected the decision.
   */
  private List<String> changedRules() {
    List<String> notes = new ArrayList<>();
    for (BuiltInChange change : cluster.policies.changes()) {
      boolean concluded =
          cluster.changedRules.values().stream()
              .anyMatch(rule -> rule.rule().equals(change.change().rule()));
      notes.add(
          "%s \"%s\" is %s%s"
              .formatted(
                  change.change().replaces() ? "built-in rule" : "rule",
                  change.change().rule(),
                  change,
                  change.change().on()
                      ? concluded ? " and affected this decision" : " and did not fire"
                      : ""));
    }
    return notes;
  }

  /** Returns the contributions to a node's score, oldest first, omitting those with no effect. */
  List<Contribution> contributions(Resource resource, Node node) {
    List<Contribution> list = new ArrayList<>();
    for (Reason reason : recording.of(resource)) {
      Contribution contribution = contribution(resource, reason, node);
      if (contribution != null) {
        list.add(contribution);
      }
    }
    return list;
  }

  private Contribution contribution(Resource resource, Reason reason, Node node) {
    if (reason instanceof Reason.Contribution c && c.node() == node && c.score() != 0) {
      return contribution(resource, node, c.score(), false, c.source());
    }
    if (reason instanceof Reason.Replacement r && r.node() == node) {
      return contribution(resource, node, r.score(), true, r.source());
    }
    if (reason instanceof Reason.Colocated c && c.node() == node && c.before() != c.after()) {
      String text =
          c.wish()
              ? "dependent resource " + c.other() + " " + describePreference(c)
              : "colocation with " + c.other();
      int delta = difference(c.before(), c.after());
      return new Contribution(delta, false, c.by().id(), text, List.of());
    }
    return null;
  }

  private Contribution contribution(
      Resource resource, Node node, int score, boolean set, String source) {
    Justification rule = rules.behind(resource, node, source).orElse(null);
    if (rule == null) {
      return new Contribution(
          score, set, ScoreSources.name(source), ScoreSources.meaning(source), List.of());
    }
    if (ScoreSources.isRule(source)) {
      return new Contribution(
          score, set, ScoreSources.name(source), ScoreSources.meaning(source), rule.facts());
    }
    boolean constraint = rules.isConstraint(source);
    return new Contribution(
        score,
        set,
        constraint ? source : rule.file(),
        rule.rule(),
        constraint ? List.of() : rule.facts());
  }

  private static String describePreference(Reason.Colocated c) {
    return c.after() > c.before() ? "prefers this node" : "avoids this node";
  }

  private static int difference(int before, int after) {
    return Math.abs(after) >= Score.INFINITY ? after : after - before;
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
              resource.placement.allowed().score(node),
              PlacementText.assigned(resource).contains(node),
              ConditionExplainer.nodeObstacle(node),
              contributions(resource, node)));
    }
    list.sort(
        Comparator.comparing(NodeExplanation::chosen, Comparator.reverseOrder())
            .thenComparing(NodeExplanation::score, Comparator.reverseOrder()));
    return list;
  }

  private Reason.Choice choice(Resource resource) {
    Reason.Choice last = null;
    for (Reason reason : recording.of(resource)) {
      if (reason instanceof Reason.Choice choice) {
        last = choice;
      }
    }
    return last;
  }

  /** Returns whether an action is both required and runnable. */
  static boolean done(Action action) {
    return action.required() && action.runnable();
  }
}
