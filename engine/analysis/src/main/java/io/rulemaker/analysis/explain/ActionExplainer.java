package io.rulemaker.analysis.explain;

import io.rulemaker.cib.value.Task;
import io.rulemaker.scheduler.model.Action;
import io.rulemaker.scheduler.model.Cluster;
import io.rulemaker.scheduler.model.Kind;
import io.rulemaker.scheduler.model.Link;
import io.rulemaker.scheduler.model.Node;
import io.rulemaker.scheduler.model.Primitive;
import io.rulemaker.scheduler.model.Resource;
import io.rulemaker.scheduler.model.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Explains why actions run, are blocked, or are not needed. */
final class ActionExplainer {
  private static final int MAX_LISTED = 12;

  private final Cluster cluster;
  private final TransitionOutcome outcome;

  ActionExplainer(Cluster cluster, TransitionOutcome outcome) {
    this.cluster = cluster;
    this.outcome = outcome;
  }

  /** Explains the required actions of the resource itself, in creation order. */
  List<ActionExplanation> of(Resource resource) {
    return cluster.actions.stream()
        .filter(action -> action.resource == resource && action.required())
        .sorted(Comparator.comparingInt(action -> action.id))
        .map(this::explain)
        .toList();
  }

  /** Explains why an action runs, is blocked, or is not needed. */
  ActionExplanation explain(Action action) {
    return new ActionExplanation(
        action.key,
        action.operation(),
        action.resource == null ? "" : action.resource.id,
        action.node() == null ? "" : action.node().name,
        fate(action),
        why(action),
        others(action.inputs),
        others(action.outputs));
  }

  private String fate(Action action) {
    if (!action.required()) {
      return "not needed";
    }
    if (!action.runnable()) {
      return "blocked";
    }
    // The action is on an unmanaged resource, or follows a fencing that no device can perform.
    boolean leftOut = action.resource instanceof Primitive && !outcome.has(action);
    return leftOut ? "not executed" : "done";
  }

  private List<String> why(Action action) {
    List<String> why = new ArrayList<>();
    if (action.reason() != null) {
      why.add(action.reason());
    }
    for (Link input : action.inputs) {
      if (forces(input) && Explainer.done(input.other) && action.required()) {
        why.add("triggered by " + input.other);
      }
      if (blocks(input) && !input.other.runnable() && !action.runnable()) {
        why.add("blocked by " + input.other + ", which cannot run");
      }
    }
    if (why.isEmpty() && action.resource != null && action.required()) {
      why.add(ownReason(action));
    }
    if (why.isEmpty()) {
      why.add(!action.required() ? "no other action requires it" : "it was requested");
    }
    return why;
  }

  private static boolean forces(Link link) {
    return (link.kinds() & (Kind.FORCE | Kind.RESTART)) != 0;
  }

  private static boolean blocks(Link link) {
    return (link.kinds() & (Kind.BLOCK | Kind.REMOTE_PROBE)) != 0;
  }

  /** Returns the reason for an action based on the state of its own resource. */
  private static String ownReason(Action action) {
    Resource resource = action.resource;
    Node to = resource.placement.assigned();
    return switch (action.task()) {
      case MONITOR ->
          action.intervalMs > 0
              ? "recurring monitor of an active resource"
              : "the state of the resource on this node is unknown";
      case START ->
          resource.seen.active()
              ? "the resource must start here or restart"
              : "the resource is assigned to this node and is stopped";
      case STOP -> {
        if (resource.isCollective()) {
          yield "some of its members or instances stop";
        }
        if (resource.nextRole() == Role.STOPPED || to == null) {
          yield "the resource must stop";
        }
        if (resource.hasFailed()) {
          yield "the resource failed and is being recovered";
        }
        yield to == action.node()
            ? "the resource must restart" + cause(action)
            : "the resource moves to " + to.name;
      }
      case PROMOTE -> "the resource was selected for promotion on this node";
      case DEMOTE -> "the resource is no longer selected for promotion on this node";
      case DELETE -> "the operation history on this node is outdated";
      case CANCEL -> "the recurring operation is no longer needed";
      default -> "the transition requires it";
    };
  }

  /** Returns the recorded reason for the start that follows a stop, as a suffix; empty if none. */
  private static String cause(Action stop) {
    for (Link output : stop.outputs) {
      Action start = output.other;
      if (start.resource == stop.resource && start.task() == Task.START && start.reason() != null) {
        return ": " + start.reason();
      }
    }
    return "";
  }

  private static List<String> others(List<Link> links) {
    List<String> names = new ArrayList<>();
    for (Link link : links) {
      if (link.kinds() != Kind.NONE && Explainer.done(link.other)) {
        names.add(link.other.toString());
      }
    }
    List<String> distinct = names.stream().distinct().sorted().toList();
    if (distinct.size() <= MAX_LISTED) {
      return distinct;
    }
    List<String> cut = new ArrayList<>(distinct.subList(0, MAX_LISTED));
    cut.add("… and " + (distinct.size() - MAX_LISTED) + " more");
    return cut;
  }
}
