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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the actions and conditions that an action waits for. */
record DependencyExplainer(Cluster cluster, TransitionOutcome outcome) {
  /** Of a chain of waiting resources, only the last step is reported. */
  private static final String WAITS = "it waits for ";

  private static final int BLOCKING = Kind.BLOCK | Kind.REMOTE_PROBE | Kind.MIN | Kind.NEED;

  private static final Pattern FINISHED = Pattern.compile("_(running|promoted|demoted|stopped)_0$");

  /**
   * Returns the causes that block an action; empty if the action runs.
   *
   * @param whyStopped explains why an action's resource gets no node or role; empty if it does
   */
  List<Factor> blockingCauses(Action action, Function<Action, List<Factor>> whyStopped) {
    Set<Factor> found = new LinkedHashSet<>();
    if (!outcome.has(action)) {
      follow(action, new HashSet<>(), whyStopped, found);
    }
    return List.copyOf(found);
  }

  private void follow(
      Action action,
      Set<Action> visited,
      Function<Action, List<Factor>> whyStopped,
      Set<Factor> found) {
    if (!visited.add(action)) {
      return;
    }
    for (Link input : action.inputs) {
      Action other = input.other;
      boolean awaited =
          action.runnable()
              ? input.inGraph()
              : !other.runnable()
                  && ((input.kinds() & BLOCKING) != 0
                      || isNamedAsUnrunnable(other, action.reason()));
      if (awaited && !outcome.has(other)) {
        List<Factor> causes = causes(action.resource, other, whyStopped);
        found.addAll(causes);
        if (causes.isEmpty()) {
          follow(other, visited, whyStopped, found);
        }
      }
    }
    if (action.resource != null && action.resource.parent != null) {
      for (Action parentAction : action.resource.parent.plan.actionsCreatedFor(action.task())) {
        follow(parentAction, visited, whyStopped, found);
      }
    }
  }

  /** Returns whether {@code reason} is the text "unrunnable RESOURCE OPERATION" for this action. */
  private static boolean isNamedAsUnrunnable(Action action, String reason) {
    return action.resource != null
        && ("unrunnable " + action.resource.id + " " + action.operation()).equals(reason);
  }

  /**
   * Explains why {@code other} does not run, in sentences about the resource that is waiting for
   * it. Returns an empty list if the cause lies among the predecessors of {@code other}.
   */
  private List<Factor> causes(
      Resource waiting, Action other, Function<Action, List<Factor>> whyStopped) {
    if (outcome.isUnreachableFencing(other)) {
      return List.of(
          Factor.of(
              Type.CONDITION,
              "",
              "it waits for the fencing of %s, but no fence device can fence that node: %s"
                  .formatted(other.node().name, outcome.remedy(other.node()))));
    }
    Resource resource = other.resource;
    if (resource == null || resource == waiting || resource.isAncestorOf(waiting)) {
      return List.of();
    }
    String verb =
        other
            .operation()
            .replace("running", "start")
            .replace("stopped", "stop")
            .replace("moted", "mote");
    String prefix = WAITS + resource.id + " to " + verb + "; ";
    List<Condition> obstacles = ConditionExplainer.obstacles(cluster, resource);
    List<Factor> causes =
        obstacles.isEmpty()
            ? whyStopped.apply(other)
            : List.of(obstacles.get(0).factor(resource.id));
    return causes.stream()
        .map(
            cause ->
                cause
                    .withText((cause.text().startsWith(WAITS) ? "" : prefix) + cause.text())
                    .withImpact(Impact.OTHER))
        .toList();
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
    Matcher finished = FINISHED.matcher(action.key);
    return finished.find() ? action.resource.id + " is " + finished.group(1) : action.toString();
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
