package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Resource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains why running resources restart on their node. */
record RestartExplainer(TransitionOutcome outcome) {

  /** Returns why each primitive of a resource restarts on a node; empty if none does. */
  List<String> of(Resource resource, Node node) {
    Set<String> why = new LinkedHashSet<>();
    for (Action start : restarts(resource)) {
      if (start.node() == node) {
        why.add(start.resource.id + " " + reason(start));
        addNonInterleavedNote(start.resource, node, why);
      }
    }
    return List.copyOf(why);
  }

  /** Describes the restarts that would not happen if the clone were interleaved. */
  List<String> describeAvoidableRestarts(Resource resource) {
    Set<String> why = new LinkedHashSet<>();
    restarts(resource).forEach(start -> addNonInterleavedNote(start.resource, start.node(), why));
    return List.copyOf(why);
  }

  /** Returns the start actions on nodes where the resource is already active. */
  private List<Action> restarts(Resource resource) {
    return outcome
        .executed(resource, Task.START)
        .filter(start -> start.resource.seen.activeOn.contains(start.node()))
        .toList();
  }

  private static String reason(Action start) {
    if (start.resource.hasFailed()) {
      return "failed and is being recovered";
    }
    String reason = start.reason();
    for (Action stop : start.resource.plan.actionsCreatedFor(Task.STOP)) {
      reason = reason == null ? stop.reason() : reason;
    }
    return "must restart" + (reason == null ? "" : ": " + reason);
  }

  /**
   * Adds a note if a non-interleaved clone restarts only because another clone changes on other
   * nodes.
   */
  private void addNonInterleavedNote(Resource primitive, Node node, Set<String> why) {
    Clone clone = primitive.enclosingClone();
    if (clone == null || clone.plan.isInterleaved()) {
      return;
    }
    for (Action start : clone.plan.actionsCreatedFor(Task.START)) {
      for (Link input : start.inputs) {
        if (input.other.resource instanceof Clone first
            && first != clone
            && outcome.has(input.other)) {
          Set<String> changed = changed(first);
          if (!changed.isEmpty() && !changed.contains(node.name)) {
            why.add(
                "%s changes only on %s: with interleave=true, %s would not restart on other nodes"
                    .formatted(first.id, String.join(", ", changed), clone.id));
          }
        }
      }
    }
  }

  /** Returns the nodes where an instance of a clone is started, stopped, promoted or demoted. */
  private Set<String> changed(Clone clone) {
    return Stream.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE)
        .flatMap(task -> outcome.executed(clone, task))
        .filter(action -> action.node() != null)
        .map(action -> action.node().name)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
