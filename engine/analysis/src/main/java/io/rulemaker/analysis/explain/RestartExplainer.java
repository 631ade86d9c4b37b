package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Clone;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Explains why running resources restart on their node. */
final class RestartExplainer {
  private final TransitionOutcome outcome;

  RestartExplainer(TransitionOutcome outcome) {
    this.outcome = outcome;
  }

  /** Returns why each primitive of a resource restarts on a node; empty if none does. */
  List<String> of(Resource resource, Node node) {
    Set<String> why = new LinkedHashSet<>();
    for (Primitive primitive : resource.primitives()) {
      for (Action start : primitive.plan.actionsCreatedFor(Task.START)) {
        if (start.node() == node && isAgain(primitive, start)) {
          why.add(primitive.id + " " + reason(primitive, start));
          addNonInterleavedNote(primitive, node, why);
        }
      }
    }
    return List.copyOf(why);
  }

  /** Describes the restarts that would not happen if the clone were interleaved. */
  List<String> describeAvoidableRestarts(Resource resource) {
    Set<String> why = new LinkedHashSet<>();
    for (Primitive primitive : resource.primitives()) {
      for (Action start : primitive.plan.actionsCreatedFor(Task.START)) {
        if (isAgain(primitive, start)) {
          addNonInterleavedNote(primitive, start.node(), why);
        }
      }
    }
    return List.copyOf(why);
  }

  private boolean isAgain(Primitive primitive, Action start) {
    return outcome.has(start) && primitive.seen.activeOn.contains(start.node());
  }

  private static String reason(Primitive primitive, Action start) {
    if (primitive.hasFailed()) {
      return "failed and is being recovered";
    }
    String reason = start.reason();
    for (Action stop : primitive.plan.actionsCreatedFor(Task.STOP)) {
      reason = reason == null ? stop.reason() : reason;
    }
    return "must restart" + (reason == null ? "" : ": " + reason);
  }

  /**
   * Adds a note if a non-interleaved clone restarts only because another clone changes on other
   * nodes.
   */
  private void addNonInterleavedNote(Primitive primitive, Node node, Set<String> why) {
    Clone clone = primitive.enclosingClone();
    if (clone == null || clone.settings.interleave()) {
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
                first.id
                    + " changes only on "
                    + String.join(", ", changed)
                    + ": with interleave=true, "
                    + clone.id
                    + " would not restart on other nodes");
          }
        }
      }
    }
  }

  /** Returns the nodes where an instance of a clone is started, stopped, promoted or demoted. */
  private Set<String> changed(Clone clone) {
    Set<String> nodes = new TreeSet<>();
    for (Primitive primitive : clone.primitives()) {
      for (Task task : List.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE)) {
        for (Action action : primitive.plan.actionsCreatedFor(task)) {
          if (outcome.has(action) && action.node() != null) {
            nodes.add(action.node().name);
          }
        }
      }
    }
    return nodes;
  }
}
