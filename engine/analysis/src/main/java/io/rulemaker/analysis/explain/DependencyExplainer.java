package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Task;
import io.rulemaker.controller.report.Factor;
import io.rulemaker.controller.report.Factor.Impact;
import io.rulemaker.controller.report.Factor.Type;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Tasks;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the actions and conditions that an action waits for. */
record DependencyExplainer(Cluster cluster, TransitionOutcome outcome) {

  private static final int BLOCKING = Kind.BLOCK | Kind.REMOTE_PROBE | Kind.MIN | Kind.NEED;

  /** The pseudo-actions that complete a task of a group or clone. */
  private static final Map<Task, Task> COMPLETIONS =
      Map.of(
          Task.RUNNING,
          Task.START,
          Task.STOPPED,
          Task.STOP,
          Task.PROMOTED,
          Task.PROMOTE,
          Task.DEMOTED,
          Task.DEMOTE);

  /** An awaited action, and why it does not run. */
  record Wait(Action awaited, Factor cause) {
    /** Returns a wait whose text does not name the awaited action. */
    static Wait note(Action awaited, Factor cause) {
      return new Wait(awaited, cause.withImpact(Impact.BLOCKS));
    }

    static Wait note(Action awaited, String text) {
      return note(awaited, Factor.of(Type.CONDITION, "", text));
    }

    /** Words the wait. Of a chain of waiting resources, only the last step is reported. */
    Factor factor() {
      if (cause.impact() == Impact.BLOCKS) {
        return cause;
      }
      Task completed = COMPLETIONS.get(awaited.task());
      return cause
          .withImpact(Impact.BLOCKS)
          .withText(
              "it waits for %s to %s; %s"
                  .formatted(
                      awaited.resource.id,
                      Tasks.isNotification(awaited.task())
                          ? "send its notifications"
                          : completed == null ? awaited.operation() : completed,
                      cause.text()));
    }
  }

  /**
   * Returns the causes that block an action; empty if the action runs.
   *
   * @param whyStopped explains why an action's resource gets no node or role; empty if it does
   */
  List<Wait> blockingCauses(Action action, Function<Action, List<Factor>> whyStopped) {
    Set<Wait> found = new LinkedHashSet<>();
    if (!outcome.has(action)) {
      follow(action, new HashSet<>(), new HashSet<>(), whyStopped, found);
    }
    return List.copyOf(found);
  }

  /** Follows the inputs of an action. {@code path} contains the actions that wait for it. */
  private void follow(
      Action action,
      Set<Action> path,
      Set<Action> visited,
      Function<Action, List<Factor>> whyStopped,
      Set<Wait> found) {
    if (!visited.add(action)) {
      return;
    }
    int known = found.size();
    int minimum = action.minRunnablePredecessors();
    if (minimum > 1 && !action.runnable()) {
      found.add(Wait.note(action, "it requires " + minimum + " running instances (clone-min)"));
    }
    path.add(action);
    for (Link input : action.inputs) {
      Action other = input.other;
      boolean awaited =
          action.runnable()
              ? input.inGraph()
              : !other.runnable() && ((input.kinds() & BLOCKING) != 0 || action.blocker() == other);
      if (awaited && other.runnable() && path.contains(other)) {
        String names =
            Stream.of(other, action)
                .map(each -> each.resource == null ? each.key : each.resource.id)
                .sorted()
                .distinct()
                .collect(Collectors.joining(" and "));
        found.add(Wait.note(other, "the orderings of " + names + " form a cycle"));
      } else if (awaited && !outcome.has(other)) {
        List<Factor> causes = causes(action.resource, other, whyStopped);
        causes.stream().limit(1).forEach(cause -> found.add(new Wait(other, cause)));
        causes.stream().skip(1).forEach(cause -> found.add(Wait.note(other, cause)));
        if (causes.isEmpty()) {
          follow(other, path, visited, whyStopped, found);
        }
      }
    }
    path.remove(action);
    if (action.resource != null && action.resource.parent != null) {
      for (Action parentAction : action.resource.parent.plan.actionsCreatedFor(action.task())) {
        follow(parentAction, new HashSet<>(), visited, whyStopped, found);
      }
    }
    if (found.size() > known && action.resource != null) {
      new ResponsibleRules(cluster, outcome)
          .ofOrderings(action.resource)
          .forEach(rule -> found.add(Wait.note(action, rule)));
    }
  }

  /**
   * Explains why {@code other} does not run. Returns an empty list if the cause lies among the
   * predecessors of {@code other}.
   */
  private List<Factor> causes(
      Resource waiting, Action other, Function<Action, List<Factor>> whyStopped) {
    if (outcome.isUnreachableFencing(other)) {
      return List.of(
          Factor.of(
                  Type.CONDITION,
                  "",
                  "it waits for the fencing of %s, but no fence device can fence that node: %s"
                      .formatted(other.node().name, outcome.remedy(other.node())))
              .withImpact(Impact.BLOCKS));
    }
    Resource resource = other.resource;
    if (resource == null || resource == waiting || resource.isAncestorOf(waiting)) {
      return List.of();
    }

    List<Condition> obstacles = ConditionExplainer.obstacles(cluster, resource);
    if (obstacles.isEmpty()) {
      return whyStopped.apply(other);
    }
    List<Factor> causes = new ResponsibleRules(cluster, outcome).ofConditions(resource);
    Condition first = obstacles.get(0);
    // A condition such as the loss of quorum is one cause, however many resources it affects.
    boolean shared =
        first.ofCluster()
            && waiting != null
            && ConditionExplainer.obstacles(cluster, waiting).contains(first);
    causes.add(0, first.factor((shared ? waiting : resource).id));
    return causes;
  }

  /** Returns the nodes that must be fenced before an action runs. */
  Stream<Node> nodesToFenceBefore(Action action) {
    return predecessors(action).filter(TransitionOutcome::isFencing).map(Action::node);
  }

  /** Describes the fencing operations and other resources' actions that precede an action. */
  List<String> describePredecessors(Action action) {
    Set<String> found = new LinkedHashSet<>();
    for (Action other : predecessors(action).toList()) {
      if (TransitionOutcome.isFencing(other)) {
        found.add("after the fencing of " + other.node().name);
      } else if (other.resource != null
          && other.resource != action.resource
          && !other.is(Task.MONITOR)) {
        found.add("after " + event(other));
      }
    }
    return List.copyOf(found);
  }

  /**
   * Returns text such as "web is running" for the completion pseudo-action of a group or clone, or
   * the name of any other action.
   */
  private static String event(Action action) {
    // The key also identifies the notification that follows a completion.
    return COMPLETIONS.keySet().stream()
        .filter(task -> action.key.endsWith("_" + task + "_0"))
        .map(task -> action.resource.id + " is " + task)
        .findAny()
        .orElse(action.toString());
  }

  /**
   * Returns the executed actions that an action waits for, directly or through the actions of its
   * parent resources.
   */
  private Stream<Action> predecessors(Action action) {
    return action.inputs.stream()
        .filter(input -> input.inGraph() && outcome.has(input.other))
        .map(input -> input.other)
        .flatMap(other -> isOfParent(other, action) ? predecessors(other) : Stream.of(other));
  }

  private static boolean isOfParent(Action other, Action action) {
    return other.resource != null && other.resource.isAncestorOf(action.resource);
  }
}
